package io.gossip.spring.discovery;

import io.gossip.spring.service.Avoidance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * A source of instances beside the cluster, such as another registry. Each list is the same object
 * until it changes. Only {@link #ask} waits. Thread-safe.
 */
public interface InstanceSource {

  /** Returns the instances that no member offers, and keeps them current from now on. */
  List<ServiceInstance> of(String serviceId);

  /** Returns the same, but the source is not asked because of it. */
  List<ServiceInstance> peek(String serviceId);

  /**
   * Asks the source now, and returns the same.
   *
   * @param hasOthers whether the caller has instances already, so that it waits only briefly
   */
  List<ServiceInstance> ask(String serviceId, boolean hasOthers);

  /** Returns whether there is no answer yet, or an older one than the application allows. */
  boolean isOutdated(String serviceId);

  /** Returns all instances of the last answer, members too. */
  List<ServiceInstance> lastAnswer(String serviceId);

  /** Returns those of these members that the source does not keep from this application. */
  List<ServiceInstance> selected(String serviceId, List<ServiceInstance> ours);

  /** Returns the instances, each member with the class and the host that it has in this answer. */
  List<ServiceInstance> asListed(List<ServiceInstance> instances, List<ServiceInstance> answer);

  /** Returns why an instance that no member offers is never called; {@code null} if it may be. */
  @Nullable Avoidance whyNotListed(ServiceInstance instance);

  /** Returns the names of the services that are called. */
  Set<String> calledServices();

  /** Returns whether a service is called, and the source was asked for it. */
  boolean wasAsked(String serviceId);

  /** Returns all that the source lists and no member offers, for each service that is called. */
  Map<String, List<ServiceInstance>> listed();

  /** Returns whether the source would answer in the caller's thread without the starter. */
  boolean answerInCallersThread();
}
