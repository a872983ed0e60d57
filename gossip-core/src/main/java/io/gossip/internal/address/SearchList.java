package io.gossip.internal.address;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The domains in which the resolver of this machine looks for a name (resolv.conf(5)).
 *
 * @param ndots a name with fewer dots is tried in the domains first, and as it is last
 */
record SearchList(List<String> domains, int ndots) {

  private static final Path SETTINGS = Path.of("/etc/resolv.conf");
  private static final String NDOTS = "ndots:";

  /** Reads the present settings. Without a file, as on Windows, a name must be complete. */
  static SearchList ofThisMachine() {
    List<String> lines = new ArrayList<>();
    try {
      lines.addAll(Files.readAllLines(SETTINGS, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      lines.clear();
    }
    String domains = System.getenv("LOCALDOMAIN");
    if (domains != null) {
      lines.add("search " + domains);
    }
    lines.add("options " + System.getenv().getOrDefault("RES_OPTIONS", ""));
    return parse(lines);
  }

  /** Reads the lines of a resolv.conf. Of each setting, the last one counts. */
  static SearchList parse(List<String> lines) {
    List<String> domains = List.of();
    int ndots = 1;
    for (String line : lines) {
      String setting = line.replaceFirst("[#;].*", "").strip().toLowerCase(Locale.ROOT);
      List<String> words = List.of(setting.split("\\s+", -1));
      List<String> values = words.subList(1, words.size());
      if (words.get(0).equals("search") || words.get(0).equals("domain")) {
        domains = values.stream().filter(domain -> !domain.equals(".")).toList();
      } else if (words.get(0).equals("options")) {
        for (String option : values) {
          if (option.matches(NDOTS + "[0-9]{1,9}")) {
            ndots = Integer.parseInt(option.substring(NDOTS.length()));
          }
        }
      }
    }
    return new SearchList(domains, ndots);
  }

  /** Returns the names to ask for, in order. */
  List<String> candidates(String name) {
    if (name.endsWith(".")) {
      return List.of(name);
    }
    List<String> names = new ArrayList<>();
    domains.forEach(domain -> names.add(name + "." + domain));
    long dots = name.chars().filter(c -> c == '.').count();
    names.add(dots >= ndots ? 0 : names.size(), name);
    return List.copyOf(names);
  }
}
