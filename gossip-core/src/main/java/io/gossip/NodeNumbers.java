package io.gossip;

import io.gossip.addon.numbers.NumberStore;
import io.gossip.addon.numbers.protocol.NumberNames;
import io.gossip.membership.Member;
import io.gossip.number.MemberNumber;
import io.gossip.number.NumberSummary;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The numbers of a {@link GossipNode}. */
record NodeNumbers(NumberStore store, GossipNode node) implements Numbers {
  @Override
  public void set(String name, double value) {
    store.set(name, value, node::update);
  }

  @Override
  public List<String> names() {
    return node.members().members().stream()
        .flatMap(member -> store.namesOf(member).stream())
        .distinct()
        .filter(NumberNames::isValid)
        .sorted()
        .toList();
  }

  @Override
  public NumberSummary of(String name, Predicate<Member> which) {
    List<Member> members =
        node.members().members().stream()
            .filter(member -> store.namesOf(member).contains(name))
            .filter(which)
            .toList();
    return new NumberSummary(
        members.stream().flatMap(member -> find(name, member).stream()).toList(), members.size());
  }

  @Override
  public Optional<MemberNumber> find(String name, Member member) {
    return store.find(name, member);
  }
}
