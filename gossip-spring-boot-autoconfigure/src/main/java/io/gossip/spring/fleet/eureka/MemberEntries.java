package io.gossip.spring.fleet.eureka;

import io.gossip.membership.Member;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.ServiceDirectory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members of one moment that offer a service, each with an id of its own. Immutable. */
final class MemberEntries {
  /** Members at one address are a process and its successor, or stand behind one proxy. */
  private static final Comparator<MemberEntry> BY_CALLABLE_THEN_START =
      Comparator.comparing((MemberEntry each) -> each.instance().isRoutable())
          .thenComparingLong(each -> each.instance().member().generation());

  private final ServiceDirectory directory;
  private final RevocationList revoked;
  private final Map<String, List<MemberEntry>> byApp = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  MemberEntries(ServiceDirectory directory, RevocationList revoked, boolean hidesSecrets) {
    this.directory = directory;
    this.revoked = revoked;
    for (GossipInstance each : directory.all()) {
      MemberEntry entry = MemberEntry.of(each, hidesSecrets);
      byApp.computeIfAbsent(entry.app(), app -> new ArrayList<>()).add(entry);
    }
  }

  @SuppressWarnings("ReferenceEquality") // each change creates new objects
  boolean isOf(ServiceDirectory directoryNow, RevocationList revokedNow) {
    return directory == directoryNow && revoked == revokedNow;
  }

  /** Returns the members that a request names, also those that are not listed. */
  List<Member> find(String app, String id) {
    return byApp.getOrDefault(app, List.of()).stream()
        .filter(each -> each.hasId(id) || each.place().equals(id))
        .map(each -> each.instance().member())
        .toList();
  }

  Stream<MemberEntry> listed() {
    return byApp.values().stream().flatMap(this::listed);
  }

  private Stream<MemberEntry> listed(List<MemberEntry> ofApp) {
    Map<String, MemberEntry> byPlace = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (MemberEntry each : ofApp) {
      if (each.instance().service().port() > 0
          && revoked.find(each.instance().member()).isEmpty()) {
        byPlace.merge(each.place(), each, BinaryOperator.maxBy(BY_CALLABLE_THEN_START));
      }
    }
    // A client would keep only one of the instances that have the same id.
    Map<String, Long> uses =
        byPlace.values().stream()
            .collect(Collectors.groupingBy(MemberEntry::id, Collectors.counting()));
    return byPlace.values().stream()
        .map(each -> uses.getOrDefault(each.id(), 0L) > 1 ? each.namedByPlace() : each);
  }
}
