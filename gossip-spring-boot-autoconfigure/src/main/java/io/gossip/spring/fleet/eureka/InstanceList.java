package io.gossip.spring.fleet.eureka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The instances of one moment, and the documents that list them. Not thread-safe. */
final class InstanceList {

  private final Map<String, List<ListedInstance>> byApp =
      new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final Map<Format, Body> written = new HashMap<>();

  InstanceList(List<ListedInstance> instances) {
    instances.forEach(
        each -> byApp.computeIfAbsent(each.app(), app -> new ArrayList<>()).add(each));
  }

  Stream<ListedInstance> all() {
    return byApp.values().stream().flatMap(List::stream);
  }

  List<ListedInstance> ofApp(String app) {
    return byApp.getOrDefault(app, List.of());
  }

  /** Returns the whole list. All clients share its bytes. */
  Body in(Format format) {
    Body sibling = written.get(new Format(format.isJson(), !format.isCompressed()));
    Body shared = sibling == null ? null : sibling.inOtherForm();
    return shared != null
        ? shared
        : written.computeIfAbsent(
            format, any -> format.write(out -> writeApps(out, 1, hash(), byApp.values())));
  }

  /**
   * Writes no change, and a hash that no list has, so that the client fetches the whole list. True
   * changes would depend on the member that it has asked before.
   */
  static void writeDelta(DocumentWriter out) {
    // Python's client skips a delta that equals the last one, also if the fetch after that has
    // failed.
    int version = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
    writeApps(out, version, "FETCH_ALL", List.of());
  }

  /** Writes an application, which must have an instance. */
  static void writeApp(DocumentWriter out, List<ListedInstance> instances) {
    out.begin("application");
    out.text("name", instances.get(0).app());
    out.list("instance", () -> instances.forEach(each -> each.writeTo(out)));
    out.end();
  }

  private static void writeApps(
      DocumentWriter out, int version, String hash, Collection<List<ListedInstance>> apps) {
    out.begin("applications");
    out.text("versions__delta", Integer.toString(version));
    out.text("apps__hashcode", hash);
    out.list("application", () -> apps.forEach(each -> writeApp(out, each)));
    out.end();
  }

  /** Returns a text such as {@code DOWN_1_UP_7_}. */
  private String hash() {
    StringBuilder hash = new StringBuilder();
    all()
        .collect(Collectors.groupingBy(ListedInstance::status, TreeMap::new, Collectors.counting()))
        .forEach((status, count) -> hash.append(status).append('_').append(count).append('_'));
    return hash.toString();
  }
}
