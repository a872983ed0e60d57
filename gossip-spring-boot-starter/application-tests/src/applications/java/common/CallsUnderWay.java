package common;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Counts the calls to each service, as a balancer with least connections does. */
@RestController
public class CallsUnderWay implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  @GetMapping("/under-way/{service}")
  String count(@PathVariable String service) {
    return String.valueOf(counts.get(service));
  }

  @Override
  public void onStart(Request<Object> request) {}

  @Override
  public void onStartRequest(Request<Object> request, Response<ServiceInstance> choice) {
    add(choice, 1);
  }

  @Override
  public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
    add(completion.getLoadBalancerResponse(), -1);
  }

  private void add(Response<ServiceInstance> choice, int calls) {
    if (choice != null && choice.hasServer()) {
      counts.merge(choice.getServer().getServiceId(), calls, Integer::sum);
    }
  }
}
