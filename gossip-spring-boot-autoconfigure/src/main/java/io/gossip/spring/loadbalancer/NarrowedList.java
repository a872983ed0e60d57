package io.gossip.spring.loadbalancer;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The result of an {@link InstanceChoice} for one call. Calls share the instances, so it copies
 * them before a balancer of the application sorts or shortens it.
 */
final class NarrowedList extends AbstractList<ServiceInstance> implements RandomAccess {

  private final List<ServiceInstance> preferred;
  private List<ServiceInstance> instances;
  private boolean isShared = true;

  NarrowedList(List<ServiceInstance> shared, List<ServiceInstance> preferred) {
    instances = shared;
    this.preferred = preferred;
  }

  boolean isUnchanged() {
    return isShared;
  }

  /** Returns the instances that are not avoided for any reason, repeated by their weights. */
  List<ServiceInstance> preferred() {
    return preferred;
  }

  @Override
  public ServiceInstance get(int index) {
    return instances.get(index);
  }

  @Override
  public int size() {
    return instances.size();
  }

  @Override
  public ServiceInstance set(int index, ServiceInstance instance) {
    return own().set(index, instance);
  }

  @Override
  public void add(int index, ServiceInstance instance) {
    own().add(index, instance);
  }

  @Override
  public ServiceInstance remove(int index) {
    return own().remove(index);
  }

  private List<ServiceInstance> own() {
    if (isShared) {
      instances = new ArrayList<>(instances);
      isShared = false;
    }
    return instances;
  }
}
