package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingUse.State;
import io.gossip.spring.flag.FlagKind;
import io.gossip.spring.flag.FlagReads;
import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.KeyReads;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingsSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** What this application does with some keys, at one moment. */
final class LocalUse {
  /** Of the answers of several beans, the first in this order counts. */
  private static final List<State> ORDER =
      List.of(State.REFUSED, State.NEEDS_RESTART, State.WAITING, State.APPLIED);

  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
  private static final SettingUse APPLIED = SettingUse.of(State.APPLIED);
  private static final SettingUse LEVEL_LOST =
      new SettingUse(
          State.NEEDS_RESTART,
          "a reload of the logging configuration or the loggers endpoint has changed the level: set it again");

  private static final SettingUse REFUSED_BEFORE =
      new SettingUse(
          State.NEEDS_RESTART,
          "a member has refused this value, so each start uses the last good one: set it again when all members accept it, and then restart");

  private static final SettingUse READ_BEFORE_SETTINGS =
      new SettingUse(
          State.NEEDS_RESTART,
          "a condition, an import, a profile, the log, Dubbo, XML, the name of a client or a parent context reads it, which settings never change: put the value into the configuration, and restart");

  /**
   * These build their objects from the properties once. Spring's gateway and load balancer read
   * them again.
   */
  private static final Pattern COPYING_LIBRARIES =
      Pattern.compile(
          "org\\.springframework\\.(boot\\..*|(?!.*\\.(gateway|loadbalancer)\\.).*Properties)"
              + "|io\\.github\\.resilience4j\\..*|com\\.zaxxer\\.hikari\\.HikariConfig.*");

  private final SettingsService service;
  private final SettingsBinding binding;
  private final Map<String, SettingUse> uses = new HashMap<>();
  private final Set<SettingUse> waitingForStart = new HashSet<>();

  LocalUse(SettingsService service, Set<String> keys) {
    this.service = service;
    this.binding = service.binding();
    Set<String> allowed = keys.stream().filter(binding.keys::isAllowed).collect(Collectors.toSet());
    if (!allowed.isEmpty()) {
      KeyReads.ignoring(() -> binding.contexts.forEach(context -> inspect(context, allowed)));
    }
  }

  /** Returns the answer for the writer of a setting. */
  static SettingUse answer(SettingsService service, Setting write) {
    return service.binding().keys.isAllowed(write.key()) && !service.binding().hasHandled(write)
        ? SettingUse.of(State.UNDECIDED)
        : new LocalUse(service, Set.of(write.key())).of(write.key());
  }

  SettingUse of(String key) {
    String refusal = binding.accepted.whyRefused(key);
    if (refusal != null) {
      return new SettingUse(State.REFUSED, refusal);
    }
    SettingUse use = uses.getOrDefault(key, SettingUse.of(State.UNUSED));
    return waitingForStart.contains(use) && startsWithLastGood(key) ? REFUSED_BEFORE : use;
  }

  /** A value that some member has refused could fail a start, so beans are created without it. */
  private boolean startsWithLastGood(String key) {
    return binding.accepted.lastGood.withOtherRecords().stream()
            .anyMatch(write -> write.key().equals(key))
        && binding.contexts.stream()
            .noneMatch(each -> each.targets().isOnlyInImmutableBeans(SettingKeys.parse(key)));
  }

  private void inspect(BoundContext context, Set<String> keys) {
    RefreshedBeans scope = context.refreshed;
    if (scope != null) {
      Set<String> inScope = new HashSet<>();
      scope
          .users(keys)
          .forEach((bean, used) -> {
            inScope.addAll(used);
            used.forEach(key -> inspectRebuilt(context, scope, bean, key));
            List<String> holders = scope.holders.of(bean);
            used.forEach(key -> addCopiers(context, key, holders));
          });
      keys.stream()
          .filter(key -> scope.mayUse(key) && !scope.have(key, context.values().get(key)))
          .forEach(key -> add(key, waiting()));
      for (String key : keys) {
        for (String bean : scope.notBuiltWith(key, context.values().get(key))) {
          addObstacle(
              key,
              new SettingUse(
                  State.NEEDS_RESTART,
                  "bean "
                      + bean
                      + " may use it, and could not be built again: see the log; the next change tries again"));
        }
      }
      inScope.forEach(
          key -> add(key, scope.have(key, context.values().get(key)) ? APPLIED : waiting()));
    }
    ConfiguredValues configured =
        new ConfiguredValues(context.context.getEnvironment(), binding.keys);
    context
        .affectedBy(keys)
        .forEach((key, properties) -> {
          inspectOverrides(context, key);
          inspectElement(context, key);
          inspectWholeList(context, key);
          for (ConfigurationPropertyName property : properties) {
            inspectBeans(context, key, property);
            String value = context.values().get(key);
            if (value != null
                && context.isReadBeforeSettings(property)
                && !value.equalsIgnoreCase(configured.valueOf(SettingKeys.parse(key)))) {
              addObstacle(key, READ_BEFORE_SETTINGS);
            }
            if (value != null && ConfiguredValues.isFlag(property)) {
              inspectFlag(context, key, value, configured.valueOf(property));
            }
            if (value != null && binding.logLevels.isLost(property)) {
              add(key, LEVEL_LOST);
            }
            if (LogLevels.LEVELS.isAncestorOf(property)
                || (ConfiguredValues.isFlag(property)
                    && configured.valueOf(property) != null
                    && !binding.readAtStart.include(
                        SettingKeys.parse(key), SettingKeys.parse(key).getNumberOfElements()))) {
              add(key, APPLIED);
            }
          }
          if (!uses.containsKey(key)) {
            inspectReads(context, key);
          }
          String thrown = context.listenerFailures.get(key);
          if (thrown != null) {
            addObstacle(
                key,
                new SettingUse(
                    State.NEEDS_RESTART,
                    "a listener of the change has thrown "
                        + thrown
                        + ": see the log, and set this or another value again"));
          }
          if (binding.isCopiedAtStart(key) && context.hasChangedSinceStart(key)) {
            add(
                key,
                restart(
                    "a bean has taken it from the environment during the start, and may keep the old value"));
          }
        });
  }

  private void inspectFlag(
      BoundContext context, String key, String value, @Nullable String configured) {
    String why =
        FlagReads.whyUnusable(SettingKeys.parse(key), value, context.context.getBeanFactory());
    // A caller that cannot read a configured text or number has made the mistake itself.
    if (why != null && (configured == null || FlagKind.of(configured) == FlagKind.SWITCH)) {
      addObstacle(key, new SettingUse(State.NEEDS_RESTART, why));
    }
  }

  private void inspectOverrides(BoundContext context, String key) {
    String value = context.values().get(key);
    if (value == null) {
      return;
    }
    String source = SettingsSource.overriddenBy(context.context.getEnvironment(), key);
    if (source != null) {
      add(
          key,
          new SettingUse(
              State.REFUSED, "the property source " + source + " overrides it: remove it there"));
    } else if (context.targets().injectionsOf(SettingKeys.parse(key)).stream()
        .anyMatch(each -> each.misses(value, context.context))) {
      add(
          key,
          new SettingUse(
              State.REFUSED,
              "a placeholder configurer of the application overrides it: load its file with spring.config.import instead"));
    }
  }

  private void inspectElement(BoundContext context, String key) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    if (context.values().containsKey(key)
        && name.isNumericIndex(name.getNumberOfElements() - 1)
        && !context.targets().injectionsOf(name.getParent()).isEmpty()) {
      add(
          key,
          new SettingUse(
              State.REFUSED,
              "@Value does not see the elements of a list: set "
                  + name.getParent()
                  + ", with commas between them"));
    }
  }

  /** Spring Boot prefers a list with commas to the keys of its elements. */
  private void inspectWholeList(BoundContext context, String key) {
    Matcher index = INDEX.matcher(key);
    while (context.values().containsKey(key) && index.find()) {
      String list = key.substring(0, index.start());
      if (binding.source.valueOf(list) != null) {
        add(
            key,
            new SettingUse(
                State.REFUSED,
                "the setting " + list + " has the whole list, and hides it: delete one of them"));
      }
    }
  }

  /** Finds what keeps the old value although this bean is built again. */
  private void inspectRebuilt(BoundContext context, RefreshedBeans scope, String bean, String key) {
    String harm = scope.kept.whyKept(bean);
    if (harm != null && context.hasChangedSinceStart(key)) {
      add(key, restart("bean " + bean + " is not built again, because " + harm));
    }
    if (context.hasConfiguredWithOlder(bean, key)) {
      add(key, restart("bean " + bean + " configures Spring only at the start"));
    }
    if (context.hasChangedSinceLaunch(key) && scope.kept.isSetUpAtLaunch(bean)) {
      add(
          key,
          new SettingUse(
              State.NEEDS_RESTART,
              "bean "
                  + bean
                  + " is not built again, because only the start sets it up: restart, or do that in @PostConstruct"));
    }
    if (scope.hasRead(bean, key)
        && context.targets().beans.stream().noneMatch(each -> each.name().equals(bean))) {
      addCopiers(context, key, context.inspection.copiers(bean, null, /* atLaunch= */ false));
    }
  }

  private void inspectBeans(BoundContext context, String key, ConfigurationPropertyName property) {
    if (context.handles.have(property)) {
      add(key, APPLIED);
    }
    RefreshedBeans scope = context.refreshed;
    for (PropertiesBean bean : context.targets().beans) {
      if (context.beans.has(bean, property) && !isIdle(context, bean)) {
        boolean isCopied =
            COPYING_LIBRARIES.matcher(bean.type().getName()).matches()
                && (scope == null || !scope.use(property));
        String why =
            isCopied
                ? "is read only at the start"
                : context.beans.whyOnlyAtStart(bean.name(), key, property);
        add(
            key,
            why != null && context.isOlderThan(bean.name(), key)
                ? restart(bean.type().getSimpleName() + " " + why)
                : APPLIED);
        if (context.beans.keepsDeleted(bean.name(), property)) {
          add(
              key,
              new SettingUse(
                  State.NEEDS_RESTART,
                  "bean "
                      + bean.name()
                      + " has no getter for its default: set a value, or restart"));
        }
        addCopiers(
            context,
            key,
            context.beans.copiers(bean, property, context.inspection, /* atLaunch= */ false));
        if (context.hasChangedSinceLaunch(key)) {
          context
              .beans
              .copiers(bean, property, context.inspection, /* atLaunch= */ true)
              .forEach(copier ->
                  add(
                      key,
                      new SettingUse(
                          State.NEEDS_RESTART,
                          "bean "
                              + copier
                              + " has read it at the start, and may keep the old value until the next one")));
        }
      }
    }
    for (String bean : context.targets().injectedBeans(property)) {
      add(
          key,
          context.isOlderThan(bean, key)
              ? restart("bean " + bean + " reads it only at the start")
              : APPLIED);

      addCopiers(context, key, context.inspection.copiers(bean, null, /* atLaunch= */ false));
    }
    context.children.olderReaders(key, property).forEach(bean -> addCopier(key, bean));
  }

  /** Spring Boot binds the properties of its data source even if the application builds its own. */
  private static boolean isIdle(BoundContext context, PropertiesBean bean) {
    return bean.type()
            .getName()
            .equals("org.springframework.boot.jdbc.autoconfigure.DataSourceProperties")
        && context.context.getBeanFactory().getDependentBeans(bean.name()).length == 0;
  }

  private void addCopiers(BoundContext context, String key, List<String> beans) {
    beans.stream()
        .filter(bean -> context.isOlderThan(bean, key))
        .forEach(bean -> addCopier(key, bean));
  }

  private void addCopier(String key, String bean) {
    add(
        key,
        restart("bean " + bean + " has read it when it was created, and may keep the old value"));
  }

  /**
   * Spring Boot looks up the prefix of each bean, which says nothing about a mistyped key below it.
   */
  private void inspectReads(BoundContext context, String key) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    boolean isBelowBean =
        Stream.concat(context.targets().beans.stream(), context.handles.targets())
            .anyMatch(bean -> bean.binds(name));
    int least = isBelowBean ? name.getNumberOfElements() : 0;
    if (binding.readLater.include(name, least)) {
      add(key, APPLIED);
    } else if (binding.readAtStart.include(name, least)) {
      add(
          key,
          context.hasChangedSinceStart(key)
              ? restart("it has been read only during the start")
              : APPLIED);
    }
  }

  private SettingUse waiting() {
    return service.properties.refreshScope()
        ? new SettingUse(
            State.WAITING, "beans of the refresh scope wait for their wave, or for a scheduled job")
        : new SettingUse(
            State.NEEDS_RESTART,
            "gossip.settings.refresh-scope is false: it waits for a refresh of the application");
  }

  private SettingUse restart(String why) {
    if (service.keeper == null) {
      return new SettingUse(
          State.NEEDS_RESTART, why + ": it needs a restart with gossip.settings.file");
    }
    SettingUse use = new SettingUse(State.NEEDS_RESTART, why + ": it waits for the next start");
    waitingForStart.add(use);
    return use;
  }

  /** Adds a reason that a restart does not remove, in place of the advice to restart. */
  private void addObstacle(String key, SettingUse use) {
    uses.merge(key, use, (before, obstacle) -> before.state() == State.REFUSED ? before : obstacle);
  }

  private void add(String key, SettingUse use) {
    uses.merge(
        key,
        use,
        BinaryOperator.minBy(Comparator.comparingInt(each -> ORDER.indexOf(each.state()))));
  }
}
