package io.gossip.spring.loadbalancer.clients;

import io.gossip.membership.Identity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the earlier attempts of a call ask of the choice of an instance.
 *
 * @param failed the instances at which they have failed, the latest last
 * @param again the instance to take once more; {@code null} for any
 * @param isLast whether it may reach only one further instance
 */
public record NextAttempt(List<Identity> failed, @Nullable Identity again, boolean isLast) {

  /** That of a call without earlier attempts. */
  public static final NextAttempt FIRST = new NextAttempt(List.of(), null, false);
}
