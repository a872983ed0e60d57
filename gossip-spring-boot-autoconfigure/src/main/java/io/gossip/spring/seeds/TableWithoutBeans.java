package io.gossip.spring.seeds;

import io.gossip.seed.SeedEntry;
import io.gossip.seed.SeedSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.StringUtils;

/**
 * The table of seeds for a node that runs briefly while the application has no beans. It finds the
 * database by properties.
 */
public final class TableWithoutBeans implements SeedSource {

  private final GossipSeedTableProperties properties;
  private final SeedTable table;

  private TableWithoutBeans(GossipSeedTableProperties properties, String cluster) {
    this.properties = properties;
    this.table =
        new SeedTable(
            new SeedTable.Access() {
              @Override
              public Connection connect() throws SQLException {
                return ApplicationDatabase.connectByUrl(properties);
              }

              // The migrations of the application have not run yet.
              @Override
              public SeedTable.Creation creation() {
                return SeedTable.Creation.NEVER;
              }
            },
            properties.name(),
            cluster);
  }

  /** Returns {@code null} if the URL of the database is not known yet. */
  public static @Nullable TableWithoutBeans of(Binder binder) {
    GossipSeedTableProperties own =
        binder.bindOrCreate("gossip.seed-table", GossipSeedTableProperties.class);
    String prefix = StringUtils.hasText(own.url()) ? "gossip.seed-table." : "spring.datasource.";
    String url = text(binder, prefix + "url");
    if (!StringUtils.hasText(url) || url.contains("${")) {
      return null;
    }
    return new TableWithoutBeans(
        new GossipSeedTableProperties(
            /* enabled= */ true,
            own.name(),
            /* create= */ false,
            url,
            text(binder, prefix + "username"),
            text(binder, prefix + "password")),
        Objects.requireNonNullElse(text(binder, "gossip.cluster-name"), "default"));
  }

  private static @Nullable String text(Binder binder, String property) {
    return binder.bind(property, String.class).orElse(null);
  }

  @Override
  public List<SeedEntry> list() throws SQLException {
    return table.list();
  }

  @Override
  public boolean isMutual() {
    return table.isMutual();
  }

  @Override
  public void register(SeedEntry self) throws SQLException, IOException {
    table.register(self);
  }

  @Override
  public void deregister(SeedEntry self) throws SQLException {
    table.deregister(self);
  }

  @Override
  public String name() {
    return table.name();
  }

  /** Two are equal if they read the same table, with any user. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TableWithoutBeans that && place().equals(that.place());
  }

  @Override
  public int hashCode() {
    return place().hashCode();
  }

  private String place() {
    return properties.name() + " " + properties.url();
  }
}
