package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.store.SettingsFile;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/**
 * Puts the settings into the environment of a context before its beans are created: those of the
 * file, or those of the parent context.
 */
public final class SettingsStart implements SmartInitializingSingleton, DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(SettingsStart.class);

  final GossipSettingsProperties properties;
  final SettingsBinding binding;
  final @Nullable SettingsFile file;
  final BoundContext context;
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
        new SettingsBinding(new SettingKeys(properties.keys()), inspection),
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
      SettingsBinding binding,
      @Nullable SettingsFile file,
      Inspection inspection) {
    this.properties = properties;
    this.binding = binding;
    this.file = file;
    this.context = new BoundContext(context, binding, inspection);
    this.isDue = hasKeys();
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

  /** Lets handles follow the keys that something else than a setting has changed. */
  public void refreshHandles(Set<String> keys) {
    context.refreshHandles(keys);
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

  boolean hasKeys() {
    return !properties.keys().isEmpty();
  }

  boolean isDue() {
    return isDue;
  }

  void addSettings() {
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
