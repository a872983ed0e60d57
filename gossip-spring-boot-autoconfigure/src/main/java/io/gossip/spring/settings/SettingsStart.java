package io.gossip.spring.settings;

import io.gossip.spring.binding.SettingKeys;
import io.gossip.spring.settings.store.SettingsFile;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.util.StringUtils;

/**
 * Puts the settings into the environment of a context before its beans are created: those of the
 * file, or those of the parent context.
 */
public final class SettingsStart
    implements InstantiationAwareBeanPostProcessor,
        Ordered,
        SmartInitializingSingleton,
        DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(SettingsStart.class);

  final GossipSettingsProperties properties;
  final SettingsBinding binding;
  final @Nullable SettingsFile file;
  private final BoundContext context;
  private volatile boolean isDue;
  private volatile boolean hasBeans;
  private volatile Runnable onFailure = () -> {};

  /**
   * Takes the settings of a file.
   *
   * @param file {@code null} if there is none
   */
  public SettingsStart(
      ConfigurableApplicationContext context,
      GossipSettingsProperties properties,
      @Nullable SettingsFile file) {
    this(context, properties, new SettingsBinding(new SettingKeys(properties.keys())), file);
  }

  /** Takes the settings of a parent context. */
  public SettingsStart(ConfigurableApplicationContext context, SettingsStart parent) {
    this(context, parent.properties, parent.binding, null);
  }

  private SettingsStart(
      ConfigurableApplicationContext context,
      GossipSettingsProperties properties,
      SettingsBinding binding,
      @Nullable SettingsFile file) {
    this.properties = properties;
    this.binding = binding;
    this.file = file;
    this.context = new BoundContext(context, binding);
    this.isDue = hasKeys();
  }

  /**
   * Waits until all post-processors exist or a bean is bound, because the check of the values
   * creates converter beans.
   */
  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
    if (isDue
        && (type.isAnnotationPresent(ConfigurationProperties.class)
            || context
                .context
                .getBeanFactory()
                .containsSingleton(AbstractApplicationContext.MESSAGE_SOURCE_BEAN_NAME))) {
      addSettings();
    }
    return null;
  }

  @Override
  public boolean postProcessAfterInstantiation(Object bean, String name) {
    if (hasKeys()) {
      context.beans.created(name, bean, binding.source.values().keySet());
      context.trial.undefined().note(name, bean); // one that is only autowired ends here
    }
    return true;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (hasKeys()) {
      context.beforeInit(name, bean);
    }
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (hasKeys()) {
      context.beans.afterInit(name);
      context.trial.undefined().note(name, bean);
    }
    return bean;
  }

  /** Sets what runs last if the beans cannot be created, and there is a file for their values. */
  public void onFailureWithStoredValues(Runnable action) {
    onFailure = action;
  }

  /** Puts the settings above the property sources that a refresh has added. */
  public void keepPlace() {
    if (hasKeys()) {
      binding.source.placeIn(context.context.getEnvironment());
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    addSettings();
    hasBeans = true;
    binding.start(context);
    RefreshedBeans scope = context.refreshed;
    if (scope != null && !properties.refreshScope()) {
      scope.watchRefreshes();
    }
  }

  @Override
  public void destroy() {
    binding.contexts.remove(context);
    RefreshedBeans scope = context.refreshed;
    if (scope != null) {
      scope.close();
    }
    if (!hasBeans && file != null && hasKeys()) {
      log.warn(
          "The start has failed with the settings {} of {}. If a wrong or missing setting is the cause, set it at a running member or in the file, or override it on the command line",
          binding.source.values().keySet(),
          properties.file());
      onFailure.run();
    }
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  boolean hasKeys() {
    return !properties.keys().isEmpty();
  }

  private void addSettings() {
    if (isDue) {
      isDue = false;
      binding.add(context, this::storedValues);
    }
  }

  private @Nullable Map<String, String> storedValues() {
    if (file == null) {
      return null;
    }
    binding.accepted.lastGood.read(file.writes());
    Map<String, String> written =
        AllowedValues.of(
            binding.keys,
            binding.accepted.lastGood.withoutRefused(
                file.writes(),
                key -> context.targets().isOnlyInImmutableBeans(SettingKeys.parse(key))));
    if (file.edits().isEmpty() || StringUtils.hasText(properties.authority())) {
      return written; // with an authority, an edit counts when it is signed
    }
    Map<String, @Nullable String> edits = new LinkedHashMap<>(file.edits());
    Set<String> refused =
        binding.accepted.choose(AcceptedValues.with(written, edits)).refusals().keySet();
    edits.keySet().removeAll(refused);
    return AcceptedValues.with(written, edits);
  }
}
