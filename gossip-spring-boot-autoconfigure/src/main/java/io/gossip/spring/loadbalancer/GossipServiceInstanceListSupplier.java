package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.loadbalancer.clients.Retries;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * The instances of one service among which a call is placed, at the moment of the call. An instance
 * that has been removed from the view is never chosen again.
 *
 * <p>The list begins with the instances that may be called, also those that only other registries
 * know. It selects what the application has asked for, such as a version, a session or the owner of
 * a key. Only then it leaves out instances that accept no connections, and never all of them. Other
 * instances to avoid remain, because a load balancer may select further; the default one gives them
 * no turn.
 */
public final class GossipServiceInstanceListSupplier extends DelegatingServiceInstanceListSupplier {

  private final InstanceChoice choice;
  private final ServiceInstanceListSupplier selected;

  /** The selection among the instances that accept connections; {@code null} if nothing selects. */
  private final @Nullable ServiceInstanceListSupplier selectedOfOpen;

  private final @Nullable ZonePreference zone;

  /**
   * Creates the list for the service of {@code fallback}.
   *
   * @param fallback finds instances of a service that the cluster does not have, if other
   *     registries are not merged with it
   * @param selection adds the selection to a list; {@code null} if there is none
   */
  GossipServiceInstanceListSupplier(
      ServiceInstanceListSupplier fallback,
      InstanceChoices choices,
      @Nullable UnaryOperator<ServiceInstanceListSupplier> selection,
      @Nullable ZonePreference zone) {
    super(fallback);
    this.zone = zone;
    choice = choices.of(fallback.getServiceId());
    CallableList all = new CallableList(fallback, choices.instances(), choice, list -> list);
    CallableList open = new CallableList(fallback, choices.instances(), choice, choice::open);
    selected = selection == null ? all : selection.apply(all);
    selectedOfOpen = selection == null ? null : selection.apply(open);
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return narrowed(ServiceInstanceListSupplier::get, null, List.of());
  }

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public Flux<List<ServiceInstance>> get(Request request) {
    return narrowed(
        list -> list.get(request),
        choice.key(request),
        Retries.next(request, choice.identities()::of).failed());
  }

  private Flux<List<ServiceInstance>> narrowed(
      Function<ServiceInstanceListSupplier, Flux<List<ServiceInstance>>> read,
      @Nullable String key,
      List<Identity> failed) {
    Flux<List<ServiceInstance>> selection = read.apply(selected);
    ServiceInstanceListSupplier second = selectedOfOpen;
    if (second != null) {
      // A closed port is no guess, so even a session moves. But it may open at any moment.
      selection =
          selection.concatMap(first ->
              first.isEmpty() || !choice.open(first).isEmpty()
                  ? Flux.just(first)
                  : read.apply(second).map(open -> open.isEmpty() ? first : open));
    }
    return selection.map(list -> choice.narrow(choice.forKey(key, list), zone, failed));
  }
}
