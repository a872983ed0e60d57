package io.gossip.spring.service;

import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the {@link OutsideDirectory} of the present leases and members. It reads each lease once,
 * and goes through the leases only if a change of the members can concern one. Thread-safe.
 */
final class OutsideReader {
  /** A claim is the name of a service with an id or address. */
  private record Offer(OutsideInstance instance, List<String> claims) {}

  private record Read(
      boolean isRegistration, String id, List<Offer> offers, SharedAddresses.Occupant occupant) {}

  /** All of a member's instance that can hide an outside one. */
  private record Rival(
      String service,
      List<String> claims,
      List<String> addresses,
      long since,
      boolean isAtOwnHost,
      boolean isCalled) {

    static Rival of(GossipInstance instance, RevocationList revoked) {
      Member member = instance.member();
      List<String> addresses = ServiceRecord.addresses(member);
      return new Rival(
          instance.service().serviceId(),
          OutsideReader.claims(instance.service(), addresses).toList(),
          addresses,
          member.generation(),
          ServiceRecord.isAtOwnHost(member),
          instance.isRoutable() && revoked.find(member).isEmpty());
    }
  }

  /**
   * The directory, and what it was made of.
   *
   * @param places the claims and addresses of all leases
   */
  private record Reading(
      List<Lease> leases,
      ServiceDirectory members,
      RevocationList revoked,
      Map<Lease, Read> read,
      Set<String> places,
      List<OutsideInstance> instances,
      OutsideDirectory directory) {
    @SuppressWarnings("ReferenceEquality") // each change creates new objects
    boolean isOf(List<Lease> leasesNow, ServiceDirectory membersNow, RevocationList revokedNow) {
      return leases == leasesNow && members == membersNow && revoked == revokedNow;
    }

    /** Returns whether the directory would be the same with other members and revocations. */
    @SuppressWarnings("ReferenceEquality") // each change creates new objects
    boolean outlasts(
        List<Lease> leasesNow, ServiceDirectory membersNow, RevocationList revokedNow) {
      if (leases != leasesNow
          || (revoked != revokedNow && !revoked.entries().equals(revokedNow.entries()))) {
        return false;
      }
      Set<Rival> gone = rivalsOnlyIn(members, membersNow);
      Set<Rival> come = rivalsOnlyIn(membersNow, members);
      // Whether an instance that shares its address is called depends on the number of all others.
      return Stream.concat(gone.stream(), come.stream())
          .filter(each -> !gone.contains(each) || !come.contains(each))
          .allMatch(each ->
              directory.unmarked.isEmpty()
                  && Collections.disjoint(places, each.claims)
                  && Collections.disjoint(places, each.addresses));
    }

    @SuppressWarnings("ReferenceEquality") // unchanged instances stay the same objects
    private Set<Rival> rivalsOnlyIn(ServiceDirectory some, ServiceDirectory others) {
      return some.all().stream()
          .filter(each -> others.of(each.member().id()) != each)
          .map(each -> Rival.of(each, revoked))
          .collect(Collectors.toSet());
    }
  }

  private final Supplier<List<Lease>> leases;
  private final Supplier<ServiceDirectory> members;
  private final Supplier<RevocationList> revocations;
  private volatile Reading last =
      new Reading(
          List.of(),
          ServiceDirectory.EMPTY,
          RevocationList.UNKNOWN,
          Map.of(),
          Set.of(),
          List.of(),
          OutsideDirectory.EMPTY);

  OutsideReader(
      Supplier<List<Lease>> leases,
      Supplier<ServiceDirectory> members,
      Supplier<RevocationList> revocations) {
    this.leases = leases;
    this.members = members;
    this.revocations = revocations;
  }

  OutsideDirectory current() {
    Reading known = last;
    List<Lease> now = leases.get();
    boolean isSame =
        (now.isEmpty() && known.leases.isEmpty())
            || known.isOf(now, members.get(), revocations.get());
    return isSame ? known.directory : readAll();
  }

  private synchronized OutsideDirectory readAll() {
    Reading former = last;
    List<Lease> now = leases.get();
    ServiceDirectory present = members.get();
    RevocationList revoked = revocations.get();
    if (former.outlasts(now, present, revoked)) {
      last =
          new Reading(
              now,
              present,
              revoked,
              former.read,
              former.places,
              former.instances,
              former.directory);
      return former.directory;
    }
    Set<String> taken = claimsOf(present);
    Map<Lease, Read> read = new HashMap<>();
    now.forEach(lease ->
        read.put(lease, Objects.requireNonNullElseGet(former.read.get(lease), () -> read(lease))));
    SharedAddresses shared =
        new SharedAddresses(
            read.values().stream().filter(Read::isRegistration).map(Read::occupant).toList(),
            present);
    boolean hasRevocations = !revoked.entries().isEmpty();
    Set<String> places = new HashSet<>();
    List<Lease> listed = new ArrayList<>();
    List<OutsideInstance> instances = new ArrayList<>();
    for (Lease lease : now) {
      Read each = Objects.requireNonNull(read.get(lease));
      places.addAll(each.occupant.addresses());
      each.offers.forEach(offer -> places.addAll(offer.claims));
      List<OutsideInstance> free =
          each.offers.stream()
              .filter(offer -> Collections.disjoint(taken, offer.claims))
              .map(Offer::instance)
              .toList();
      if (each.isRegistration
          && (each.offers.isEmpty() || !free.isEmpty())
          && !shared.replaced.contains(lease.key())
          && !(hasRevocations && isRevoked(each.id, revoked))) {
        listed.add(lease);
        instances.addAll(free);
      }
    }
    OutsideDirectory directory =
        listed.equals(former.directory.leases())
                && instances.equals(former.instances)
                && shared.unmarked.equals(former.directory.unmarked)
            ? former.directory
            : new OutsideDirectory(
                List.copyOf(listed), instances, shared.unmarked, former.directory);
    last = new Reading(now, present, revoked, read, places, instances, directory);
    return directory;
  }

  /** An application may have leases of its own beside registrations. */
  private static Read read(Lease lease) {
    OutsideRegistration registration = OutsideRegistration.of(lease);
    List<Offer> offers =
        registration.instances().stream()
            .map(each -> new Offer(each, claims(each.service(), registration.addresses()).toList()))
            .toList();
    return new Read(
        registration.key().equals(lease.key()),
        registration.id(),
        offers,
        SharedAddresses.Occupant.of(lease, registration));
  }

  private static Set<String> claimsOf(ServiceDirectory members) {
    return members.all().stream()
        .flatMap(each -> claims(each.service(), ServiceRecord.addresses(each.member())))
        .collect(Collectors.toSet());
  }

  private static Stream<String> claims(ServiceRecord service, List<String> addresses) {
    return Stream.concat(Stream.of(service.instanceId()), addresses.stream())
        .map(each -> (service.serviceId() + "/" + each).toLowerCase(Locale.ROOT));
  }

  private static boolean isRevoked(String id, RevocationList revoked) {
    return NodeId.isValid(id) && revoked.find(new NodeId(id)).isPresent();
  }
}
