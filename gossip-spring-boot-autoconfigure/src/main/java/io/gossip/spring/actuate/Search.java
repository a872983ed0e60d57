package io.gossip.spring.actuate;

import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Words that must all occur in what is known of an instance, in upper or lower case. Metadata are
 * not searched, because the answer would betray values that the endpoints hide.
 */
record Search(List<String> words) {

  private static final int MAX_LENGTH = 500;

  /**
   * Returns the search for the words of a text; without any, it finds everything.
   *
   * @throws IllegalArgumentException if the text is too long
   */
  static Search of(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return new Search(List.of());
    }
    if (text.length() > MAX_LENGTH) {
      throw EventQuery.invalidFilter(
          "search", "have at most " + MAX_LENGTH + " characters", text, null);
    }
    return new Search(List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+")));
  }

  boolean finds(Member member, @Nullable GossipInstance instance) {
    if (words.isEmpty()) {
      return true;
    }
    StringJoiner text = new StringJoiner(" ");
    text.add(member.id().value())
        .add(AddressText.of(member.address()))
        .add(member.zone())
        .add(member.status().name());
    if (instance != null) {
      add(instance.service(), text).add(Objects.requireNonNullElse(instance.lane(), ""));
    }
    return finds(text.toString());
  }

  boolean finds(OutsideInstance instance) {
    return words.isEmpty()
        || finds(add(instance.service(), new StringJoiner(" ")).add(instance.zone()).toString());
  }

  boolean finds(String text) {
    return words.stream().allMatch(text.toLowerCase(Locale.ROOT)::contains);
  }

  private static StringJoiner add(ServiceRecord offer, StringJoiner text) {
    offer.ports().values().forEach(port -> text.add(":" + port));
    return text.add(offer.serviceId())
        .add(offer.instanceId())
        .add(offer.scheme() + "://" + offer.uriHost() + ":" + offer.port())
        .add(offer.status().name())
        .add(Objects.requireNonNullElse(offer.announcedVersion(), ""));
  }
}
