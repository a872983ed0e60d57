package io.gossip.spring.number;

import io.gossip.spring.actuate.PlainText;
import io.gossip.spring.number.GossipNumbersDescriptor.Summary;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** The numbers that members share: {@code /actuator/gossipnumbers}. */
@Endpoint(id = "gossipnumbers", defaultAccess = Access.READ_ONLY)
public final class GossipNumbersEndpoint {

  private static final int MAX_NAMES = 100;
  private static final int DEFAULT_TOP = 3;

  private final SharedNumbers numbers;

  /** Reads from these numbers. */
  public GossipNumbersEndpoint(SharedNumbers numbers) {
    this.numbers = numbers;
  }

  /**
   * Returns the numbers that active members have.
   *
   * @param name only this number
   * @param service only over the instances of this service
   * @param top how many of the highest values to list, 3 if not given; a text, because Spring Boot
   *     gives no reason when it cannot convert a value
   */
  @ReadOperation
  @RegisterReflectionForBinding(GossipNumbersDescriptor.class) // the return type does not name it
  public WebEndpointResponse<?> numbers(
      @Nullable String name, @Nullable String service, @Nullable String top) {
    if (top != null && !top.matches("\\d{1,4}")) {
      return PlainText.refuse("top must be 0 to 9999, but was '" + top + "'");
    }
    int listed = top == null ? DEFAULT_TOP : Integer.parseInt(top);
    List<String> names = name == null ? numbers.namesOwnFirst() : List.of(name);
    ClusterNumbers all = numbers.forApplication();
    List<Summary> found =
        names.stream()
            .limit(MAX_NAMES)
            .map(each ->
                Summary.of(each, service == null ? all.of(each) : all.of(each, service), listed))
            .filter(summary -> summary.members() > 0)
            .toList();
    return new WebEndpointResponse<>(
        new GossipNumbersDescriptor(
            found, Math.max(0, names.size() - MAX_NAMES), numbers.statuses()));
  }
}
