package io.gossip.spring.seeds;

import io.gossip.membership.OneLine;
import io.gossip.seed.SeedEntry;
import io.gossip.seed.SeedSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads entries that other processes have stored. One bad entry does not spoil the list. */
public final class StoredEntries {

  private static final Logger log = LoggerFactory.getLogger(StoredEntries.class);

  private StoredEntries() {}

  /** Returns those that are valid and name a process. */
  public static List<SeedEntry> parse(Collection<String> texts, SeedSource source) {
    List<SeedEntry> entries = new ArrayList<>();
    for (String text : texts) {
      try {
        entries.add(SeedEntry.parse(text));
      } catch (IllegalArgumentException e) {
        log.debug("The entry '{}' of {} is not valid", OneLine.of(text), source.name());
      }
    }
    entries.removeIf(entry -> entry.process() == SeedEntry.ANY_PROCESS);
    return entries;
  }
}
