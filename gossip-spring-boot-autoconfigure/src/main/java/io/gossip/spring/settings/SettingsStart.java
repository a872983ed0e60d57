package io.gossip.spring.settings;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.settings.binding.ConfiguredTypes;
import io.gossip.spring.settings.binding.EntriesFromCode;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.spring.settings.store.SettingsFile;
import io.gossip.spring.support.isolation.Isolation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.util.StringUtils;

/**
 * Gives a context its settings before its beans are created: those of the file, or those of the
 * parent context. Without keys, what binds them is created at the first use.
 */
public final class SettingsStart
    implements SmartInitializingSingleton, SmartApplicationListener, DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(SettingsStart.class);

  final GossipSettingsProperties properties;
  final @Nullable SettingsFile file;
  private final ConfigurableApplicationContext application;
  private final @Nullable SettingsStart parent;
  private final @Nullable BoundContext context;
  private volatile @Nullable SettingsBinding binding;
  private volatile boolean isDue;
  private volatile Runnable onFailure = () -> {};

  /** Prepares the settings of an application as its properties say. */
  public static SettingsStart of(ConfigurableApplicationContext context) {
    Binder binder = Binder.get(context.getEnvironment());
    GossipSettingsProperties properties =
        binder.bindOrCreate("gossip.settings", GossipSettingsProperties.class);
    PropertyRules.notNegative("gossip.settings.startup-timeout", properties.startupTimeout());
    PropertyRules.notNegative("gossip.settings.wave-interval", properties.waveInterval());
    String path = properties.path();
    if (path == null || context.getBeanNamesForType(GossipNode.class, false, false).length == 0) {
      return new SettingsStart(context, properties, null);
    }
    String cluster = binder.bindOrCreate("gossip", GossipProperties.class).clusterName();
    SettingsFile file = new SettingsFile(path, cluster);
    SettingsStart start = new SettingsStart(context, properties, file);
    start.onFailureWithStoredValues(new SettingsAfterFailedStart(context, properties, file));
    return start;
  }

  /**
   * Takes the settings of a file.
   *
   * @param file {@code null} if there is none
   */
  public SettingsStart(
      ConfigurableApplicationContext context,
      GossipSettingsProperties properties,
      @Nullable SettingsFile file) {
    this(context, properties, file, null);
  }

  /** Takes the settings of a parent context. */
  public SettingsStart(ConfigurableApplicationContext context, SettingsStart parent) {
    this(context, parent.properties, null, parent);
  }

  private SettingsStart(
      ConfigurableApplicationContext application,
      GossipSettingsProperties properties,
      @Nullable SettingsFile file,
      @Nullable SettingsStart parent) {
    this.application = application;
    this.properties = properties;
    this.file = file;
    this.parent = parent;
    this.isDue = hasKeys() && file != null;
    this.context = hasKeys() ? join() : null;
    keepPlace();
  }

  /** Returns the handler with which the application's properties beans are bound. */
  public BindHandler watching(BindHandler handler) {
    return hasKeys()
        ? binding()
            .reads
            .notingMaps(new EntriesFromCode(new ConfiguredTypes(new MapOrder(handler))))
        : handler;
  }

  /** Sets what runs last if the beans cannot be created, and there is a file for their values. */
  void onFailureWithStoredValues(Runnable action) {
    onFailure = action;
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (context != null) {
      takeStoredValues();
      context.start();
      binding().reads.failIfStartHasAsked();
    }
  }

  /**
   * The beans of the refresh scope are created at the first of these events, and then runners run.
   */
  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return hasKeys()
        && (type == ContextRefreshedEvent.class || type == ApplicationReadyEvent.class);
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    Object started =
        event instanceof ApplicationReadyEvent ready
            ? ready.getApplicationContext()
            : event.getSource();
    if (application.equals(started)) {
      binding().reads.failIfStartHasAsked();
    }
  }

  @Override
  public void destroy() {
    if (context == null) {
      return;
    }
    binding().contexts.remove(context);
    if (!context.isStarted() && file != null) {
      log.warn(
          "The start has failed with the settings {} of {}. If a wrong or missing setting is the cause, set it at a running member or in the file, or override it on the command line",
          binding().source.accepted().keySet(),
          properties.file());
      onFailure.run();
    }
  }

  SettingsBinding binding() {
    SettingsBinding existing = parent == null ? binding : parent.binding();
    return existing == null ? createBinding() : existing;
  }

  /** Passes on what binds the settings, if this context has created it. */
  void ifUsed(Consumer<SettingsBinding> action) {
    SettingsBinding existing = binding;
    if (existing != null) {
      action.accept(existing);
    }
  }

  /** Puts the settings above the property sources that a refresh has added. */
  void keepPlace() {
    if (hasKeys()) {
      binding().source.placeIn(application.getEnvironment());
    }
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

  void takeStoredValues() {
    if (isDue && file != null) {
      isDue = false;
      binding().begin(storedValues(binding(), file));
    }
  }

  private BoundContext join() {
    SettingsBinding shared = binding();
    Map<String, String> known = parent == null ? Map.of() : shared.settled();
    BoundContext joined = new BoundContext(application, known, shared.failures);
    shared.contexts.add(joined);
    return joined;
  }

  private synchronized SettingsBinding createBinding() {
    SettingsBinding created =
        Objects.requireNonNullElseGet(binding, () -> new SettingsBinding(application, properties));
    binding = created;
    return created;
  }

  private Map<String, String> storedValues(SettingsBinding binding, SettingsFile file) {
    binding.accepted.lastGood.read(file.writes());
    Map<String, String> written =
        binding.accepted.withRecords(
            AllowedValues.of(binding.keys, file.writes()),
            binding.accepted.lastGood.refusedKeys().stream().filter(this::couldFailBeans).toList());
    if (file.edits().isEmpty() || StringUtils.hasText(properties.authority())) {
      return written; // with an authority, an edit counts when it is signed
    }
    return binding
        .check
        .choose(SettingValues.with(written, file.edits()), written, Map.of())
        .accepted();
  }

  /** Returns whether beans get a key in a way that the check of its value does not try. */
  private boolean couldFailBeans(String key) {
    if (context == null || !binding().refreshKeys.isAllowed(key)) {
      return false;
    }
    List<BindTarget> beans =
        context.propertiesBeans().stream()
            .filter(bean -> bean.covers(SettingKeys.parse(key)))
            .toList();
    return beans.isEmpty() || !beans.stream().allMatch(BindTarget::isImmutable);
  }
}
