CREATE TABLE gossip_seeds (
  process_id     VARCHAR(16)  NOT NULL PRIMARY KEY,
  format_version INTEGER      NOT NULL,
  cluster_name   VARCHAR(255) NOT NULL,
  address        VARCHAR(64)  NOT NULL,
  created_at     NUMERIC(19)  NOT NULL,
  expires_at     NUMERIC(19)  NOT NULL
);
