package io.gossip.spring.seeds;

import io.gossip.seed.SeedSource;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;

/** The sources of seeds that a node can use while the application has no beans. */
public final class SeedsWithoutBeans {

  private SeedsWithoutBeans() {}

  /** Returns the sources that these properties switch on. */
  public static List<SeedSource> of(Binder binder) {
    boolean hasTable =
        binder
            .bind("gossip.seed-table.enabled", String.class)
            .map("true"::equalsIgnoreCase)
            .orElseGet(() -> false);
    return hasTable
        ? Stream.<SeedSource>ofNullable(TableWithoutBeans.of(binder)).toList()
        : List.of();
  }
}
