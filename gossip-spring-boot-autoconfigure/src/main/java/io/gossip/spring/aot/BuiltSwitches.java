package io.gossip.spring.aot;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * The switches with which an application was built ahead of time. They have decided which beans
 * exist, so the start fails if its deployment sets one to another value.
 */
public final class BuiltSwitches implements BeanFactoryPostProcessor {

  private static final String NODE = "gossip.enabled";
  private static final String HISTORY = "gossip.events.history";

  /** Each boolean property that is a condition of a bean, with its default. */
  static final Map<String, Boolean> DEFAULTS =
      Map.ofEntries(
          Map.entry(NODE, true),
          Map.entry("gossip.dashboard.enabled", false),
          Map.entry("gossip.discovery.enabled", true),
          Map.entry("gossip.discovery.heartbeat.enabled", true),
          Map.entry("gossip.discovery.merge", true),
          Map.entry("gossip.events.enabled", true),
          Map.entry("gossip.loadbalancer.bypass-cache", true),
          Map.entry("gossip.loadbalancer.enabled", true),
          Map.entry("gossip.loadbalancer.flap-damping.enabled", true),
          Map.entry("gossip.seed-registry.enabled", false),
          Map.entry("gossip.seed-table.enabled", false));

  /** Adds the check to an application that is being built, and to no other. */
  public static final class Registrar implements ImportBeanDefinitionRegistrar {
    private final Environment environment;

    Registrar(Environment environment) {
      this.environment = environment;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata any, BeanDefinitionRegistry registry) {
      if (AheadOfTime.isBuilding()) {
        RootBeanDefinition check = new RootBeanDefinition(BuiltSwitches.class);
        check.getPropertyValues().add("on", String.join(",", switchedOn(environment)));
        registry.registerBeanDefinition("gossipBuiltSwitches", check);
      }
    }
  }

  private List<String> built = List.of();

  /** Sets the switches that were on in the build, with commas between them. */
  public void setOn(String names) {
    built = List.of(names.split(",", -1));
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    Environment environment =
        beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
    Set<String> wanted = switchedOn(environment);
    for (String name : built.contains(NODE) ? switchesOfNode() : Set.of(NODE)) {
      String value = Binder.get(environment).bind(name, String.class).orElse(null);
      if (value != null && wanted.contains(name) != built.contains(name)) {
        throw new InvalidGossipPropertyException(
            name,
            value,
            "must have the same value when the application is built ahead of time (set it for the build too, or start without spring.aot.enabled)");
      }
    }
  }

  /** A node that is switched off too late only warns. */
  private static Set<String> switchesOfNode() {
    Set<String> names = new TreeSet<>(DEFAULTS.keySet());
    names.remove(NODE);
    names.add(HISTORY);
    return names;
  }

  private static Set<String> switchedOn(Environment environment) {
    Binder binder = Binder.get(environment);
    Set<String> on = new TreeSet<>();
    DEFAULTS.forEach((name, usual) -> {
      if (binder.bind(name, Boolean.class).orElse(usual)) {
        on.add(name);
      }
    });
    if (binder.bind(HISTORY, Integer.class).orElse(1) != 0) {
      on.add(HISTORY);
    }
    return on;
  }
}
