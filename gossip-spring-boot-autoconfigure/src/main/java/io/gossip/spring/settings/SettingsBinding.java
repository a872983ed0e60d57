package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decides which settings of the cluster this application accepts, and binds them. A refused value
 * leaves the last good one in force. Thread-safe.
 */
final class SettingsBinding {

  /** The values that are accepted, and why the others are not, by key. */
  record Choice(Map<String, String> accepted, Map<String, String> refusals) {}

  private static final long LISTENER_MILLIS = 500;
  private static final int MOST_TRIED_ALONE = 64;
  private static final Logger log = LoggerFactory.getLogger(SettingsBinding.class);

  final SettingKeys keys;
  final SettingsSource source = new SettingsSource(this::noteRead);
  final LastGoodValues lastGood = new LastGoodValues();
  final KeyReads readAtStart = new KeyReads();
  final KeyReads readLater = new KeyReads();
  final LongAdder failures = new LongAdder();
  final List<BoundContext> contexts = new CopyOnWriteArrayList<>();

  /** Is run when a bean has refused a value outside a wave. */
  volatile Runnable onUnplannedChange = () -> {};

  private final Lock telling = new ReentrantLock();
  final LogLevels logLevels = new LogLevels();
  private Map<String, String> offered = Map.of();
  private final Map<String, LateRefusal> lateRefusals = new HashMap<>();
  private volatile boolean hasFollowedCluster;
  private volatile Map<String, Long> boundStamps = Map.of();
  private volatile Map<String, Long> toldStamps = Map.of();
  private volatile boolean hasBeans;
  private volatile Map<String, String> refusals = Map.of();

  SettingsBinding(SettingKeys keys) {
    this.keys = keys;
  }

  /** Returns the values of the allowed keys. Of two spellings, the newer one counts. */
  Map<String, String> allowed(List<Setting> entries) {
    Map<ConfigurationPropertyName, Setting> newest = new HashMap<>();
    Set<ConfigurationPropertyName> deleted =
        entries.stream()
            .filter(entry -> entry.value() == null)
            .map(entry -> SettingKeys.parse(entry.key()))
            .collect(Collectors.toSet());
    for (Setting entry : entries) {
      if (entry.value() != null
          && isAllowed(entry.key())
          && !(Settings.isFill(entry) && deleted.contains(SettingKeys.parse(entry.key())))) {
        newest.merge(SettingKeys.parse(entry.key()), entry, (a, b) -> a.winsAgainst(b) ? a : b);
      }
    }
    Map<String, String> values = new TreeMap<>();
    newest
        .values()
        .forEach(entry -> values.put(entry.key(), Objects.requireNonNull(entry.value())));
    return values;
  }

  /** Returns the spelling for new keys. That of a flag decides which users a percentage chooses. */
  UnaryOperator<String> spelling() {
    return contexts.stream()
        .findFirst()
        .<UnaryOperator<String>>map(
            first -> new ConfiguredValues(first.context.getEnvironment(), keys)::flagAsConfigured)
        .orElse(UnaryOperator.identity());
  }

  boolean isAllowed(String key) {
    return keys.whyRefused(key, "") == null;
  }

  /** Returns the values with changes, in which {@code null} deletes a key. */
  static Map<String, String> with(
      Map<String, String> values, Map<String, @Nullable String> changes) {
    Map<String, String> changed = new TreeMap<>(values);
    changes.forEach((key, value) -> changed.compute(key, (same, old) -> value));
    return changed;
  }

  /** Checks values, and changes nothing. Of two that do not go together, the one in force stays. */
  Choice choose(Map<String, String> values) {
    Map<String, String> refused = new TreeMap<>();
    Map<String, String> accepted = new LinkedHashMap<>();
    Map<String, String> inForce = source.values();
    values.entrySet().stream()
        .sorted(Comparator.comparing(each -> !each.getValue().equals(inForce.get(each.getKey()))))
        .forEach(
            each -> {
              String reason = keys.whyRefused(each.getKey(), each.getValue());
              if (reason == null) {
                accepted.put(each.getKey(), each.getValue());
              } else {
                refused.put(each.getKey(), reason);
              }
            });
    for (BoundContext each : values.isEmpty() ? List.<BoundContext>of() : contexts) {
      KeyReads.ignoring(
          () -> {
            refused.putAll(
                new ConfiguredValues(each.context.getEnvironment(), keys)
                    .refusals(accepted, hasFollowedCluster ? this::lastGoodOf : lastGood::find));
            accepted.keySet().removeAll(refused.keySet());
            refused.putAll(each.trial.refusals(accepted));
            accepted.keySet().removeAll(refused.keySet());
          });
    }
    return new Choice(accepted, refused);
  }

  /**
   * Adds a context before its beans are created, with the values of the file if it has read one.
   */
  synchronized void add(BoundContext context, Supplier<@Nullable Map<String, String>> stored) {
    contexts.add(context);
    accept(Objects.requireNonNullElse(stored.get(), offered));

    context.createdWith(source.values());
  }

  /** Lets a context follow, now that its beans exist. */
  void start(BoundContext context) {
    synchronized (this) {
      hasBeans = true;
      context.start();
      follow();
    }
    tell();
  }

  /** Binds what the node holds now, and returns whether a value has changed. */
  boolean apply(Settings table) {
    boolean hasChanged;
    synchronized (this) {
      List<Setting> entries = table.entries();
      Map<String, String> values = allowed(entries);
      Map<String, Long> stamps =
          entries.stream().collect(Collectors.toMap(Setting::key, Setting::stamp));
      boolean hasNewRecords = lastGood.read(entries);
      Set<String> written = new HashSet<>(BoundContext.differences(boundStamps, stamps));
      written.addAll(BoundContext.differences(offered, values));
      if (forgetLateRefusals(written) || hasNewRecords || !values.equals(offered)) {
        accept(values);
      }
      hasChanged = follow();
      hasFollowedCluster = true;
      boundStamps = stamps;
    }
    tell();
    return hasChanged;
  }

  /** Goes back to the last good values. Listeners are told by the next {@link #apply}. */
  synchronized void refuse(List<LateRefusal> late) {
    if (addLateRefusals(late)) {
      follow();
    }
  }

  /** Returns some of the keys that have failed only together with others. */
  synchronized List<String> refusedTogether() {
    return lateRefusals.values().stream()
        .filter(late -> late.kind() == LateRefusal.Kind.TOGETHER)
        .map(LateRefusal::key)
        .sorted()
        .limit(MOST_TRIED_ALONE)
        .toList();
  }

  /** Binds the refused value of one key again. */
  synchronized void tryAlone(String key) {
    lateRefusals.remove(key);
    accept(offered);
    follow();
  }

  /** Returns whether beans and listeners have got a write, or it is refused. */
  boolean hasHandled(Setting write) {
    return Objects.equals(toldStamps.get(write.key()), write.stamp());
  }

  /** Notes that the application has looked up a name. */
  void noteRead(ConfigurationPropertyName name) {
    if (keys.concerns(name)) {
      KeyReads.note(name, hasBeans ? readLater : readAtStart);
    }
  }

  /** Returns why allowed keys are not accepted. */
  Map<String, String> refusals() {
    return refusals;
  }

  private void accept(Map<String, String> values) {
    Choice choice = chooseWithLastGood(values);
    choice.refusals.forEach(
        (key, reason) -> {
          if (!reason.equals(refusals.get(key))) {
            log.warn("A setting of the cluster is not used here: {}", reason);
          }
        });
    offered = values;
    refusals = choice.refusals;

    source.set(choice.accepted);
    contexts.forEach(each -> source.placeIn(each.context.getEnvironment()));
  }

  private Choice chooseWithLastGood(Map<String, String> values) {
    Map<String, String> candidates = new TreeMap<>(values);
    Map<String, String> reasons = new TreeMap<>();
    lateRefusals.forEach(
        (key, late) -> {
          reasons.put(key, late.reason());
          String good = late.lastGood() != null ? late.lastGood() : lastGood.find(key);
          candidates.compute(key, (same, refused) -> good);
        });
    Choice choice =
        new Fallbacks(candidates, this::choose, this::lastGoodOf)
            .choose(
                key ->
                    lastGood.refusedKeys().contains(key)
                        || (refusals.containsKey(key)
                            && Objects.equals(offered.get(key), values.get(key))));
    choice.refusals.forEach(reasons::putIfAbsent);
    return new Choice(choice.accepted, reasons);
  }

  /** What a file has brought may be older than the record of the cluster. */
  private @Nullable String lastGoodOf(String key) {
    String own = source.valueOf(key);
    String recorded = lastGood.find(key);
    return own == null || (!hasFollowedCluster && recorded != null) ? recorded : own;
  }

  private boolean forgetLateRefusals(Set<String> written) {
    if (lateRefusals.isEmpty()) {
      return false;
    }
    Set<ConfigurationPropertyName> parents =
        written.stream().map(key -> SettingKeys.parse(key).getParent()).collect(Collectors.toSet());
    return lateRefusals
        .values()
        .removeIf(
            late ->
                written.contains(late.key())
                    || (late.kind() == LateRefusal.Kind.SETTER
                        && parents.contains(SettingKeys.parse(late.key()).getParent())));
  }

  private boolean addLateRefusals(List<LateRefusal> late) {
    int before = lateRefusals.size();
    late.forEach(each -> lateRefusals.putIfAbsent(each.key(), each));
    if (lateRefusals.size() == before) {
      return false;
    }
    failures.increment();
    accept(offered);
    return true;
  }

  private boolean follow() {
    List<String> earlier = refusedTogether();
    bindUntilNothingFails();
    for (String key : refusedTogether()) {
      if (!earlier.contains(key)) {
        lateRefusals.remove(key);
        accept(offered);
        bindUntilNothingFails();
      }
    }
    boolean hasChanged = false;
    for (BoundContext each : contexts) {
      hasChanged |= each.settle();
    }
    return hasChanged;
  }

  private void bindUntilNothingFails() {
    List<LateRefusal> late = new ArrayList<>();
    do {
      late.clear();
      KeyReads.ignoring(() -> contexts.forEach(each -> late.addAll(each.follow(source.values()))));
    } while (addLateRefusals(late));
  }

  /**
   * Calls listeners on one thread at a time. A listener may need a lock that a writer holds, so the
   * writer waits only briefly, and then leaves its events to the thread of that listener.
   */
  private void tell() {
    do {
      try {
        if (!telling.tryLock() && !telling.tryLock(LISTENER_MILLIS, TimeUnit.MILLISECONDS)) {
          return;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
      try {
        Map<String, Long> stamps = boundStamps;
        contexts.forEach(BoundContext::tell);
        toldStamps = stamps;
      } finally {
        telling.unlock();
      }
    } while (!toldStamps.equals(boundStamps)
        || contexts.stream().anyMatch(BoundContext::hasUntold));
  }
}
