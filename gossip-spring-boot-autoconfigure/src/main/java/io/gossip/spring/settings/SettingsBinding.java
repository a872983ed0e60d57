package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.KeyReads;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingsSource;
import io.gossip.spring.settings.binding.WholeObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Binds the accepted settings in all contexts of an application, and tells their listeners.
 * Thread-safe.
 */
final class SettingsBinding {

  private static final long LISTENER_MILLIS = 500;

  /** OpenFeature calls the listeners of flags on threads of its own. */
  private static final String FLAG_HANDLERS = "openfeature-";

  final SettingKeys keys;
  final SettingsSource source = new SettingsSource(this::noteRead);
  final AcceptedValues accepted;
  final KeyReads readAtStart = new KeyReads();
  final KeyReads readLater = new KeyReads();
  final LongAdder failures = new LongAdder();
  final List<BoundContext> contexts = new CopyOnWriteArrayList<>();

  /**
   * Is run when listeners or the refresh scope need another turn, although no setting has changed.
   */
  volatile Runnable onUnplannedChange = () -> {};

  private final KeyReads readByCodeAtStart = new KeyReads();
  private final KeyReads readOnceAtStart = new KeyReads();
  private final KeyReads readByListeners = new KeyReads();
  private final Inspection inspection;
  private final ReentrantLock telling = new ReentrantLock();
  final LogLevels logLevels = new LogLevels();
  private volatile Map<String, Long> boundStamps = Map.of();
  private volatile Map<String, Long> toldStamps = Map.of();
  private volatile boolean hasBeans;

  SettingsBinding(SettingKeys keys, Inspection inspection) {
    this.inspection = inspection;
    this.keys = keys;
    this.accepted = new AcceptedValues(keys, source, contexts);
  }

  /** Returns the spelling for new keys. That of a flag decides which users a percentage chooses. */
  UnaryOperator<String> spelling() {
    return contexts.stream()
        .findFirst()
        .<UnaryOperator<String>>map(
            first -> new ConfiguredValues(first.context.getEnvironment(), keys)::flagAsConfigured)
        .orElse(UnaryOperator.identity());
  }

  /**
   * Adds a context before its beans are created, with the values of the file if it has read one.
   */
  synchronized void add(BoundContext context, Supplier<@Nullable Map<String, String>> stored) {
    contexts.add(context);
    accepted.begin(stored.get());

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
      Map<String, Long> stamps =
          entries.stream().collect(Collectors.toMap(Setting::key, Setting::stamp));
      Set<String> rewritten = BoundContext.differences(boundStamps, stamps);
      List<String> refused =
          accepted.refusals().keySet().stream().filter(key -> !rewritten.contains(key)).toList();
      accepted.lastGood.takenLater.removeAll(rewritten);
      hasChanged = accepted.offerLastGood(entries, rewritten) && follow();
      accepted.offer(entries, rewritten);
      hasChanged |= follow();
      accepted.noteTaken(refused);
      KeyReads.ignoring(() -> contexts.forEach(each -> each.restoreLogLevels(rewritten)));
      if (accepted.hasFollowedCluster()) {
        contexts.forEach(each -> each.retryListeners(rewritten));
      }
      accepted.noteFollowedCluster();
      boundStamps = stamps;
    }
    // A call of a scoped bean holds a lock, for which a listener that refreshes the scope would
    // wait.
    if (KeyReads.hasReader()) {
      onUnplannedChange.run();
    } else {
      tell();
    }
    return hasChanged;
  }

  /** Returns the handle for an object. A setting that it does not take is refused first. */
  <T> SettingsHandle<T> handle(
      BoundContext context, ConfigurationPropertyName prefix, Class<T> type) {
    if (KeyReads.hasReader()) {
      noteRead(prefix); // a scoped bean may copy from the object
    }
    PropertiesBean target = WholeObjects.target(prefix, type);
    BoundHandle<T> handle = context.handles.find(target);
    while (handle == null) {
      context.handles.checkRoom(target);
      Map<String, String> values = source.values();
      if (refuseFor(context, target)) {
        continue;
      }
      // Outside the lock, because it may create converter beans.
      BoundHandle<T> created = context.handles.create(target, type);
      synchronized (this) {
        handle = values.equals(source.values()) ? context.handles.add(created) : null;
      }
    }
    context.handles.noteOwners(target, context.context.getBeanFactory());
    return handle;
  }

  /** Goes back to the last good values. Listeners are told by the next {@link #apply}. */
  synchronized void refuse(List<LateRefusal> late) {
    if (addLateRefusals(late)) {
      follow();
    }
  }

  /** Returns some of the keys that have failed only together with others. */
  synchronized List<String> refusedTogether() {
    return accepted.refusedTogether();
  }

  /** Binds the refused value of one key again. */
  synchronized void tryAlone(String key) {
    accepted.tryAgain(List.of(key));
    follow();
  }

  /** Binds values again that a scoped bean has refused. */
  synchronized void beginRetry(List<String> refused) {
    accepted.beginRetry(refused);
    follow();
  }

  synchronized Map<String, List<String>> refusedByBean() {
    return accepted.refusedByBean();
  }

  synchronized void endRetry(List<String> refused) {
    accepted.endRetry(refused);
  }

  /** Returns whether beans and listeners have got a write, or it is refused. */
  boolean hasHandled(Setting write) {
    return Objects.equals(toldStamps.get(write.key()), write.stamp());
  }

  /** Notes that the application has looked up a name. */
  void noteRead(ConfigurationPropertyName name) {
    if (!keys.concerns(name)) {
      // Spring reads its own properties in the creation and the calls of any bean.
      if (KeyReads.hasReader() && !SettingKeys.isReserved(name.toString())) {
        KeyReads.noteOther();
      }
    } else if (!isOnlyListed(name)) {
      KeyReads.note(name, hasBeans ? readLater : readAtStart);
      if (telling.isHeldByCurrentThread()
          || Thread.currentThread().getName().startsWith(FLAG_HANDLERS)) {
        KeyReads.note(name, readByListeners);
      } else if (!hasBeans && !KeyReads.hasReader()) {
        Inspection.Copy copy = inspection.presentLookUp();
        if (copy != Inspection.Copy.NOT_FOUND) {
          KeyReads.note(name, copy == Inspection.Copy.LIKELY ? readOnceAtStart : readByCodeAtStart);
        }
      }
    }
  }

  /**
   * Returns whether code has looked up a key while the beans were created, and is not known to read
   * it again.
   */
  boolean isCopiedAtStart(String key) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    int whole = name.getNumberOfElements();
    return (readByCodeAtStart.include(name, whole) && !readLater.include(name, whole))
        || (readOnceAtStart.include(name, whole) && !readByListeners.include(name, whole));
  }

  /** Looks at the stack only until a name has really been read. */
  private boolean isOnlyListed(ConfigurationPropertyName name) {
    return hasBeans && !KeyReads.hasReader() && readLater.lack(name) && inspection.isListing();
  }

  /**
   * Returns whether a value that was in force has given way, because a new handle fails with it.
   */
  private boolean refuseFor(BoundContext context, PropertiesBean target) {
    context.trial.alsoCheck(target);
    Map<String, String> values = source.values();
    if (KeyReads.ignoredIn(() -> context.trial.refusals(target, values)).isEmpty()) {
      return false;
    }
    synchronized (this) {
      accepted.tryAgain(List.of());
      follow();
    }
    onUnplannedChange.run();
    return !values.equals(source.values());
  }

  private boolean addLateRefusals(List<LateRefusal> late) {
    boolean isNew = accepted.refuse(late);
    if (isNew) {
      failures.increment();
    }
    return isNew;
  }

  private boolean follow() {
    List<String> earlier = refusedTogether();
    List<String> refusers =
        refusedByBean().keySet().stream()
            .filter(
                bean -> contexts.stream().anyMatch(each -> each.wouldChange(bean, source.values())))
            .toList();
    bindUntilNothingFails();
    for (String key : refusedTogether()) {
      if (!earlier.contains(key)) {
        accepted.tryAgain(List.of(key));
        bindUntilNothingFails();
      }
    }
    for (String bean : refusers) { // a new value may be the one that the refused ones have lacked
      List<String> refused = refusedByBean().getOrDefault(bean, List.of());
      accepted.beginRetry(refused);
      bindUntilNothingFails();
      accepted.endRetry(refused);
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
