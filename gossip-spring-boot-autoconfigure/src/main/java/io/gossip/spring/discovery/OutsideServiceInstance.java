package io.gossip.spring.discovery;

import io.gossip.spring.service.OutsideInstance;
import org.jspecify.annotations.Nullable;

/** An instance that has registered from outside, as Spring Cloud needs it. */
public final class OutsideServiceInstance extends AnnouncedInstance {
  final OutsideInstance instance;

  /** Creates the Spring Cloud form of an instance. */
  public OutsideServiceInstance(OutsideInstance instance) {
    this(instance, instance.service().serviceId());
  }

  OutsideServiceInstance(OutsideInstance instance, String spelling) {
    super(
        instance.service(), spelling, instance.service().uriHost(), instance.service().metadata());
    this.instance = instance;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof OutsideServiceInstance that
        && getInstanceId().equals(that.getInstanceId())
        && getUri().equals(that.getUri());
  }

  @Override
  public int hashCode() {
    return getUri().hashCode();
  }

  @Override
  public String toString() {
    return super.toString() + ", registered from outside";
  }
}
