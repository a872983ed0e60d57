package io.gossip.sim.tool;

import io.gossip.sim.Link;
import io.gossip.swim.SwimConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads scenarios. Each line has one statement, and {@code #} begins a comment. A statement after
 * {@code big} counts only in the big version, one after {@code small} only in the small one.
 * docs/contributing/SIMULATION.md lists the statements.
 */
final class ScenarioParser {
  private static final int MOST_SEEDS = 10_000;

  /** Statements that can occur more than once. */
  private static final Set<String> REPEATABLE =
      Set.of("region", "link", "set", "state", "group", "at", "every", "expect");

  private final boolean small;
  private final Set<String> overridden;
  private final Set<String> seen = new HashSet<>();
  private String title = "";
  private List<Long> seeds = List.of(1L);
  private final List<Scenario.Region> regions = new ArrayList<>();
  private int seedNodes = 3;
  private Scenario.Entrance entrance = Scenario.Entrance.ADDRESSES;
  private Scenario.Start start = new Scenario.Start(Scenario.Start.Mode.ASSEMBLED, Duration.ZERO);
  private final Map<Scenario.Ways, Link> links = new LinkedHashMap<>();
  private Duration service = Duration.ZERO;
  private SwimConfig config = SwimConfig.lan();
  private final Map<String, String> state = new TreeMap<>();
  private Duration warmup = Duration.ofSeconds(10);
  private @Nullable Duration duration;
  private Scenario.@Nullable Span rest;
  private final Map<String, Target> groups = new LinkedHashMap<>();
  private final List<StatementReader.Mention> mentions = new ArrayList<>();
  private final List<ScheduledAction> timetable = new ArrayList<>();
  private final List<Expectation> expectations = new ArrayList<>();

  private ScenarioParser(boolean small, Set<String> overridden) {
    this.small = small;
    this.overridden = overridden;
  }

  /**
   * Reads a scenario.
   *
   * @param name of the file, for error messages
   * @param lines its lines
   * @param overrides statements that replace those of the same name in the file, or are added to
   *     them if their kind can occur more than once
   * @throws ScenarioException if the scenario is invalid
   */
  static Scenario parse(String name, List<String> lines, List<String> overrides, boolean small) {
    Set<String> overridden = new HashSet<>();
    for (String statement : overrides) {
      String first = statement.strip().split("\\s+", 2)[0];
      // Another layout of the world replaces the one in the file, with or without regions.
      overridden.addAll(
          first.equals("region") || first.equals("nodes")
              ? Set.of("region", "nodes")
              : Set.of(first));
    }
    overridden.removeIf(first -> REPEATABLE.contains(first) && !first.equals("region"));
    ScenarioParser parser = new ScenarioParser(small, overridden);
    for (int i = 0; i < lines.size(); i++) {
      parser.line(
          new StatementReader(name + ":" + (i + 1), lines.get(i)), lines.get(i).strip(), false);
    }
    for (String statement : overrides) {
      parser.line(new StatementReader("\"" + statement + "\"", statement), statement.strip(), true);
    }
    return parser.scenario(name);
  }

  private void line(StatementReader words, String text, boolean override) {
    if (words.isEmpty()) {
      return;
    }
    boolean onlySmall = words.take("small");
    boolean onlyBig = !onlySmall && words.take("big");
    String kind = words.word("a statement");
    boolean counts = !(onlySmall && !small) && !(onlyBig && small);
    if (!override && overridden.contains(kind)) {
      return;
    }
    if (counts && !REPEATABLE.contains(kind) && !seen.add(kind)) {
      throw words.errorAtLastWord("this statement can occur only once");
    }
    // Statements that do not count are read too, so that their errors are found.
    ScenarioParser target = counts ? this : new ScenarioParser(small, overridden);
    if (!counts) {
      target.config = config;
    }
    target.statement(kind, words, text);
    words.end();
    target.mentions.addAll(words.mentions());
  }

  private void statement(String kind, StatementReader words, String text) {
    switch (kind) {
      case "title" -> title = words.rest("a title");
      case "seed" -> seeds = seeds(words);
      case "region" -> region(words);
      case "nodes" -> regions.add(new Scenario.Region("", 1, words.count(1)));
      case "seeds" -> {
        seedNodes = words.count(1);
        entrance = entrance(words);
      }
      case "start" -> start = start(words);
      case "link" -> links.put(ways(words), LinkParser.parse(words));
      case "service" -> service = words.length();
      case "profile" -> config = Settings.profile(words);
      case "set" -> config = Settings.set(config, words);
      case "state" -> state.put(words.word("a key"), words.rest("a value"));
      case "warmup" -> warmup = words.length();
      case "run" -> duration = words.length();
      case "rest" -> rest = span(words);
      case "group" -> group(words);
      case "at", "every" -> timetable.add(ScheduledAction.parse(kind.equals("every"), words, text));
      case "expect" -> expectations.add(Expectations.parse(words));
      default ->
          throw words.errorAtLastWord(
              "no such statement; there are title, seed, region, nodes, seeds, start, link,"
                  + " service, profile, set, state, warmup, run, rest, group, at, every and"
                  + " expect");
    }
  }

  private static List<Long> seeds(StatementReader words) {
    List<Long> seeds = new ArrayList<>();
    do {
      long first = words.number();
      long last = words.take("to") ? words.number() : first;
      if (last < first || last - first >= MOST_SEEDS) {
        throw words.errorAtLastWord(
            "expected a number from " + first + " on, " + MOST_SEEDS + " seeds at most");
      }
      for (long seed = first; seed <= last; seed++) {
        seeds.add(seed);
      }
    } while (words.hasNext());
    return seeds;
  }

  private static Scenario.Entrance entrance(StatementReader words) {
    if (!words.take("behind")) {
      return Scenario.Entrance.ADDRESSES;
    }
    words.expect("one");
    return switch (words.word("name or address")) {
      case "name" -> Scenario.Entrance.NAME;
      case "address" -> Scenario.Entrance.VIRTUAL_ADDRESS;
      default -> throw words.errorAtLastWord("expected name or address");
    };
  }

  private void region(StatementReader words) {
    String name = words.word("the name of a region");
    int zones = words.count(1);
    if (!words.take("zones") && !words.take("zone")) {
      throw words.errorAtNextWord("expected \"zones\"");
    }
    words.expect("of");
    int nodes = words.count(1);
    words.expect("nodes");
    regions.add(new Scenario.Region(name, zones, nodes));
  }

  private static Scenario.Start start(StatementReader words) {
    return switch (words.word("assembled, joined or cold")) {
      case "assembled" -> new Scenario.Start(Scenario.Start.Mode.ASSEMBLED, Duration.ZERO);
      case "joined" -> new Scenario.Start(Scenario.Start.Mode.JOINED, Duration.ZERO);
      case "cold" ->
          new Scenario.Start(
              Scenario.Start.Mode.COLD, words.take("over") ? words.length() : Duration.ZERO);
      default -> throw words.errorAtLastWord("expected assembled, joined or cold");
    };
  }

  private static Scenario.Ways ways(StatementReader words) {
    if (words.take("same", "zone")) {
      return new Scenario.Ways(Scenario.Ways.Kind.SAME_ZONE, "", "");
    }
    if (words.take("same", "region")) {
      return new Scenario.Ways(Scenario.Ways.Kind.SAME_REGION, "", "");
    }
    if (words.take("everywhere")) {
      return new Scenario.Ways(Scenario.Ways.Kind.EVERYWHERE, "", "");
    }
    if (words.take("between", "regions")) {
      return new Scenario.Ways(Scenario.Ways.Kind.BETWEEN_REGIONS, "", "");
    }
    if (words.take("between")) {
      String one = Location.region(words).name();
      words.expect("and");
      String other = Location.region(words).name();
      return new Scenario.Ways(Scenario.Ways.Kind.BETWEEN_TWO, one, other);
    }
    throw words.errorAtNextWord(
        "expected everywhere, same zone, same region, between regions or between … and …");
  }

  private static Scenario.Span span(StatementReader words) {
    words.expect("from");
    Duration from = words.length();
    words.expect("until");
    Duration until = words.length();
    if (until.compareTo(from) <= 0) {
      throw words.errorAtLastWord("expected a time after " + from);
    }
    return new Scenario.Span(from, until);
  }

  private void group(StatementReader words) {
    String name = words.word("the name of a group");
    words.expect("is");
    groups.put(name, Target.parse(words));
  }

  private Scenario scenario(String name) {
    if (regions.isEmpty()) {
      throw new ScenarioException(name + ": has neither \"nodes\" nor \"region\"");
    }
    if (duration == null) {
      throw new ScenarioException(name + ": does not say for how long to \"run\"");
    }
    for (StatementReader.Mention mention : mentions) {
      if (!exists(mention.place())) {
        throw mention.complaint();
      }
    }
    return new Scenario(
        title.isEmpty() ? name : title,
        seeds,
        regions,
        seedNodes,
        entrance,
        start,
        links,
        service,
        config,
        state,
        warmup,
        duration,
        rest,
        groups,
        timetable,
        expectations);
  }

  private boolean exists(Location place) {
    return switch (place.kind()) {
      case GROUP -> groups.containsKey(place.name());
      case REGION -> regions.stream().anyMatch(region -> region.name().equals(place.name()));
      case ZONE -> regions.stream().anyMatch(region -> region.hasZone(place.name()));
      case ALL, SEEDS, NODE -> true; // more nodes can join
    };
  }
}
