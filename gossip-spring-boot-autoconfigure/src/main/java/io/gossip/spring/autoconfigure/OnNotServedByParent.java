package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

/**
 * For the method that creates the main bean of an add-on. Matches in the context of the node, and
 * where no parent has such a bean.
 */
final class OnNotServedByParent extends SpringBootCondition {

  @Override
  public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata method) {
    ConditionMessage.Builder message = ConditionMessage.forCondition("Gossip add-on");
    ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
    if (beans.getBeanNamesForType(GossipNode.class, true, false).length > 0) {
      return ConditionOutcome.match(message.because("this context has the node"));
    }
    Class<?> type =
        ClassUtils.resolveClassName(
            ((MethodMetadata) method).getReturnTypeName(), context.getClassLoader());
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0
        ? ConditionOutcome.noMatch(message.because("a parent context has it"))
        : ConditionOutcome.match(message.because("no parent context has it"));
  }
}
