package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.store.SettingsFile;
import io.gossip.spring.support.isolation.Isolation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Puts the settings into the environment of a context before its beans are created: those of the
 * file, or those of the parent context. Without keys, what binds them is created at the first use.
 */
public final class SettingsStart implements SmartInitializingSingleton, DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(SettingsStart.class);

  final GossipSettingsProperties properties;
  final @Nullable SettingsFile file;
  private final ConfigurableApplicationContext application;
  private final Supplier<SettingsBinding> binding;
  private final Inspection inspection;
  private volatile @Nullable BoundContext context;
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
      @Nullable SettingsFile file,
      Inspection inspection) {
    this(
        context,
        properties,
        SingletonSupplier.of(
            () -> new SettingsBinding(new SettingKeys(properties.keys()), inspection)),
        file,
        inspection);
  }

  /** Takes the settings of a parent context. */
  public SettingsStart(
      ConfigurableApplicationContext context, SettingsStart parent, Inspection inspection) {
    this(context, parent.properties, parent.binding, null, inspection);
  }

  private SettingsStart(
      ConfigurableApplicationContext context,
      GossipSettingsProperties properties,
      Supplier<SettingsBinding> binding,
      @Nullable SettingsFile file,
      Inspection inspection) {
    this.properties = properties;
    this.binding = binding;
    this.file = file;
    this.application = context;
    this.inspection = inspection;
    this.isDue = hasKeys();
  }

  /** Sets what runs last if the beans cannot be created, and there is a file for their values. */
  public void onFailureWithStoredValues(Runnable action) {
    onFailure = action;
  }

  /** Puts the settings above the property sources that a refresh has added. */
  public void keepPlace() {
    if (hasKeys()) {
      binding().source.placeIn(application.getEnvironment());
    }
  }

  /** Lets handles follow the keys that something else than a setting has changed. */
  public void refreshHandles(Set<String> keys) {
    BoundContext existing = context;
    if (existing != null) {
      existing.refreshHandles(keys);
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    addSettings();
    BoundContext existing;
    synchronized (this) {
      hasBeans = true;
      existing = context;
    }
    if (existing == null) {
      return;
    }
    binding().start(existing);
    RefreshedBeans scope = existing.refreshed;
    if (scope != null && !properties.refreshScope()) {
      scope.watchRefreshes();
    }
  }

  @Override
  public void destroy() {
    BoundContext existing = context;
    if (existing == null) {
      return;
    }
    binding().contexts.remove(existing);
    RefreshedBeans scope = existing.refreshed;
    if (scope != null) {
      scope.close();
    }
    if (!hasBeans && file != null && hasKeys()) {
      log.warn(
          "The start has failed with the settings {} of {}. If a wrong or missing setting is the cause, set it at a running member or in the file, or override it on the command line",
          binding().source.values().keySet(),
          properties.file());
      onFailure.run();
    }
  }

  SettingsBinding binding() {
    return binding.get();
  }

  synchronized BoundContext context() {
    BoundContext existing = context;
    if (existing == null) {
      existing = new BoundContext(application, binding(), inspection);
      if (hasBeans) { // so there are no keys, and no code of the application runs
        binding().start(existing);
      }
      context = existing;
    }
    return existing;
  }

  /** Returns whether settings need no file: by choice, or in an isolated test. */
  boolean mayEndWithProcess() {
    return properties.areOnlyInMemory() || Isolation.isOn(application.getEnvironment());
  }

  boolean hasKeys() {
    return !properties.keys().isEmpty();
  }

  boolean isDue() {
    return isDue;
  }

  void addSettings() {
    if (isDue) {
      isDue = false;
      binding().add(context(), this::storedValues);
    }
  }

  private @Nullable Map<String, String> storedValues() {
    if (file == null) {
      return null;
    }
    SettingsBinding binding = binding();
    binding.accepted.lastGood.read(file.writes());
    Map<String, String> written =
        AllowedValues.of(
            binding.keys,
            binding.accepted.lastGood.withoutRefused(
                file.writes(),
                key -> context().targets().isOnlyInImmutableBeans(SettingKeys.parse(key))));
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
