package common;

import io.gossip.spring.service.GossipServices;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Tells how many members offer a service. */
@RestController
public record Members(GossipServices services) {

  @GetMapping("/members/{service}")
  String count(@PathVariable String service) {
    return Integer.toString(services.peek().instances(service).size());
  }
}
