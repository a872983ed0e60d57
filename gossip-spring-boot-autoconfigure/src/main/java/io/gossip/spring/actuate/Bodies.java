package io.gossip.spring.actuate;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.util.ReflectionUtils;

/**
 * Lets Actuator's own mapper write an answer, so that the application's settings of Jackson do not
 * change it.
 */
public final class Bodies {

  private Bodies() {}

  /** Returns the body for a public record that must also load without Actuator. */
  public static Map<String, Object> of(Record answer) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (RecordComponent each : answer.getClass().getRecordComponents()) {
      Object value = ReflectionUtils.invokeMethod(each.getAccessor(), answer);
      if (value != null) {
        fields.put(each.getName(), value);
      }
    }
    return Objects.requireNonNull(OperationResponseBody.of(fields));
  }
}
