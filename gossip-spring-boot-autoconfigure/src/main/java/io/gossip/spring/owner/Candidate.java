package io.gossip.spring.owner;

import io.gossip.membership.Member;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.ServiceRecord;
import java.util.regex.Pattern;

/**
 * What decides which keys an instance owns. It follows only from what the instance announces, so
 * that all members agree on it.
 *
 * @param name stays the same across restarts, where that is possible
 * @param address {@code host:port}; tells instances with one name apart
 * @param generation tells a process from its predecessor at the same address
 */
record Candidate(String name, String address, int weight, long generation) {

  /** A member does not announce whether its id is configured, so the form has to tell. */
  private static final Pattern RANDOM_ID = Pattern.compile(".*-[a-z2-7]{8}");

  static Candidate of(GossipInstance instance) {
    ServiceRecord service = instance.service();
    Member member = instance.member();
    int port = service.port() > 0 ? service.port() : member.address().getPort();
    String address = service.uriHost() + ":" + port;
    String id = service.instanceId();
    boolean isRandom = id.equals(member.id().value()) && RANDOM_ID.matcher(id).matches();
    return new Candidate(isRandom ? address : id, address, service.weight(), member.generation());
  }

  boolean hasPlaceOf(Candidate other) {
    return name.equals(other.name) && address.equals(other.address);
  }
}
