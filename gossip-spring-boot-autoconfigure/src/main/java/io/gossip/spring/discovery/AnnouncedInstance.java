package io.gossip.spring.discovery;

import io.gossip.spring.service.ServiceRecord;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.springframework.cloud.client.ServiceInstance;

/** What Spring Cloud reads of an instance that the cluster knows. */
abstract sealed class AnnouncedInstance implements ServiceInstance
    permits GossipServiceInstance, OutsideServiceInstance {

  private final ServiceRecord service;
  private final String serviceId;
  private final String host;
  private final URI uri;
  private final Map<String, String> metadata;

  AnnouncedInstance(
      ServiceRecord service, String serviceId, String host, Map<String, String> metadata) {
    this.service = service;
    this.serviceId = serviceId;
    this.host = host;
    this.uri = URI.create(service.scheme() + "://" + host + ":" + service.port());
    this.metadata = new ConcurrentSkipListMap<>(metadata);
  }

  @Override
  public String getInstanceId() {
    return service.instanceId();
  }

  @Override
  public String getServiceId() {
    return serviceId;
  }

  @Override
  public String getHost() {
    return host;
  }

  @Override
  public int getPort() {
    return service.port();
  }

  @Override
  public boolean isSecure() {
    return getScheme().equals("https");
  }

  @Override
  public String getScheme() {
    return service.scheme();
  }

  @Override
  public URI getUri() {
    return uri;
  }

  /**
   * Returns this application's copy of the metadata. As with other registries, it may be edited, by
   * any thread. The edits reach no other member, and last at most until the instance changes.
   */
  @Override
  public Map<String, String> getMetadata() {
    return metadata;
  }

  @Override
  public String toString() {
    return serviceId + "/" + getInstanceId() + " at " + uri;
  }
}
