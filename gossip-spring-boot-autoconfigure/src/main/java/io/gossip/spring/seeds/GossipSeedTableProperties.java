package io.gossip.spring.seeds;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.seed-table.*}.
 *
 * @param enabled Whether members find each other through a table in a database.
 * @param name Name of the table, with or without a schema.
 * @param create Whether to create the table if it is missing.
 * @param url JDBC URL of the database, if it is not that of the application's DataSource.
 * @param username User name for gossip.seed-table.url.
 * @param password Password for gossip.seed-table.url.
 */
@ConfigurationProperties("gossip.seed-table")
public record GossipSeedTableProperties(
    @DefaultValue("false") boolean enabled,
    @DefaultValue("gossip_seeds") String name,
    @DefaultValue("true") boolean create,
    @Nullable String url,
    @Nullable String username,
    @Nullable String password) {

  /** Leaves out the password, and the URL, which may contain one. */
  @Override
  public String toString() {
    return "GossipSeedTableProperties[name=" + name + "]";
  }
}
