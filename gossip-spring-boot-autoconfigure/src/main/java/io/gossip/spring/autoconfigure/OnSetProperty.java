package io.gossip.spring.autoconfigure;

import io.gossip.spring.aot.AheadOfTime;
import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** The condition of {@link IfSet}. */
final class OnSetProperty extends SpringBootCondition {

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    String property = metadata.getAnnotations().get(IfSet.class).getString("value");
    ConditionMessage.Builder message = ConditionMessage.forCondition(IfSet.class, property);
    boolean isSet =
        Binder.get(context.getEnvironment())
            .bind(property, Bindable.listOf(String.class))
            .orElseGet(List::of)
            .stream()
            .anyMatch(StringUtils::hasText);
    return isSet || AheadOfTime.isBuilding()
        ? ConditionOutcome.match(
            message.because("it is set, or may be set when the application starts"))
        : ConditionOutcome.noMatch(message.because("it is not set"));
  }
}
