package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTargets;
import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.TrialBinding;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** The contexts above one that settings do not reach, such as Spring Cloud's bootstrap context. */
final class ParentsWithoutSettings {

  private record Parent(ConfigurableListableBeanFactory factory, BindTargets targets) {}

  private final List<Parent> parents = new ArrayList<>();
  private final ApplicationContext child;

  ParentsWithoutSettings(ApplicationContext child) {
    this.child = child;
    for (ApplicationContext each = child.getParent(); each != null; each = each.getParent()) {
      if (each instanceof ConfigurableApplicationContext parent
          && parent.isActive()
          && parent.getBeanNamesForType(SettingsStart.class, false, false).length == 0) {
        parents.add(
            new Parent(
                parent.getBeanFactory(), new TrialBinding(parent, Inspection.NONE).targets()));
      }
    }
  }

  /** Returns whether one of their beans has a property. */
  boolean use(ConfigurationPropertyName property) {
    return parents.stream()
        .anyMatch(parent ->
            !parent.targets.injectedBeans(property).isEmpty()
                || parent.targets.beans.stream()
                    .anyMatch(bean -> bean.declares(property) && isInUse(parent, bean)));
  }

  /** The child's own bean of the same name hides that of the parent. */
  private boolean isInUse(Parent parent, PropertiesBean bean) {
    return parent.factory.getDependentBeans(bean.name()).length > 0
        || !child.containsLocalBean(bean.name());
  }
}
