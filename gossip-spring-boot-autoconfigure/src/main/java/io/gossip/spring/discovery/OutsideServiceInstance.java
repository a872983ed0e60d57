package io.gossip.spring.discovery;

import io.gossip.spring.service.OutsideInstance;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** An instance that has registered from outside, as Spring Cloud needs it. */
public final class OutsideServiceInstance implements ServiceInstance {
  final OutsideInstance instance;
  private final String serviceId;
  private final URI uri;
  private final Map<String, String> metadata;

  /** Creates the Spring Cloud form of an instance. */
  public OutsideServiceInstance(OutsideInstance instance) {
    this(instance, instance.service().serviceId());
  }

  OutsideServiceInstance(OutsideInstance instance, String spelling) {
    this.instance = instance;
    this.serviceId = spelling;
    this.uri = instance.service().uri();
    this.metadata =
        new ConcurrentSkipListMap<>(instance.service().metadata()); // callers may edit them
  }

  @Override
  public String getInstanceId() {
    return instance.service().instanceId();
  }

  @Override
  public String getServiceId() {
    return serviceId;
  }

  @Override
  public String getHost() {
    return instance.service().uriHost();
  }

  @Override
  public int getPort() {
    return instance.service().port();
  }

  @Override
  public boolean isSecure() {
    return getScheme().equals("https");
  }

  @Override
  public String getScheme() {
    return instance.service().scheme();
  }

  @Override
  public URI getUri() {
    return uri;
  }

  @Override
  public Map<String, String> getMetadata() {
    return metadata;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof OutsideServiceInstance that
        && getInstanceId().equals(that.getInstanceId())
        && uri.equals(that.uri);
  }

  @Override
  public int hashCode() {
    return uri.hashCode();
  }

  @Override
  public String toString() {
    return getServiceId() + "/" + getInstanceId() + " at " + uri + ", registered from outside";
  }
}
