package io.gossip.spring.loadbalancer;

import io.gossip.spring.calls.LeastBusy;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Mono;

/** The load balancer of one service that applies {@link LeastBusy} to its list of instances. */
record LeastBusyLoadBalancer(
    String service,
    Supplier<ServiceInstanceListSupplier> list,
    LeastBusy leastBusy,
    CallTracker tracker)
    implements ReactorServiceInstanceLoadBalancer {

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public Mono<Response<ServiceInstance>> choose(Request request) {
    return list.get().get(request).next().map(this::chooseFrom);
  }

  private Response<ServiceInstance> chooseFrom(List<ServiceInstance> instances) {
    if (instances.isEmpty()) {
      return new EmptyResponse();
    }
    ServiceInstance chosen = leastBusy.choose(service, instances, tracker::identity);
    if (list.get() instanceof SelectedInstanceCallback callback) {
      callback.selectedServiceInstance(chosen);
    }
    return new DefaultResponse(chosen);
  }
}
