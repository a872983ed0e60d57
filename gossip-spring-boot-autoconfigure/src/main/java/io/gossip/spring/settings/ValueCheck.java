package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.Placeholders;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.spring.support.beans.PropertyView;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.function.SingletonSupplier;

/**
 * Tries changed settings on new objects of the handles and properties beans, and on the rules for
 * flags, log levels and lists. It changes nothing. Thread-safe.
 */
final class ValueCheck {

  /**
   * The values that pass.
   *
   * @param refusals the reasons by key. In each group, those of the keys that are to blame are
   *     first
   * @param groups the keys that are refused together
   */
  record Choice(
      Map<String, String> accepted, Map<String, String> refusals, List<Set<String>> groups) {}

  private final SettingsBinding binding;

  ValueCheck(SettingsBinding binding) {
    this.binding = binding;
  }

  /**
   * Chooses between the wanted values and those from before, for each group of keys as a whole.
   *
   * @param known reasons by key that no check would find
   */
  Choice choose(Map<String, String> wanted, Map<String, String> before, Map<String, String> known) {
    Set<String> keys = SettingValues.differences(before, wanted);
    if (keys.isEmpty()) {
      return new Choice(wanted, Map.of(), List.of());
    }
    Trial trial = new Trial(wanted, before, keys);
    known.forEach(trial::refuse);
    trial.checkKeys();
    trial.checkObjects();
    return trial.choice();
  }

  /** Returns those of the keys in which two sets of values differ that go with some of them. */
  Set<String> withTheirGroups(
      Collection<String> some, Map<String, String> values, Map<String, String> others) {
    Set<String> keys = new TreeSet<>();
    new Trial(values, others, SettingValues.differences(values, others))
        .groups
        .of(some)
        .forEach(keys::addAll);
    return keys;
  }

  private final class Trial {

    private final Map<String, String> wanted;
    private final Map<String, String> before;
    private final PropertyView view;
    private final Supplier<PropertyView> earlier;
    private final Map<String, List<ConfigurationPropertyName>> affected;
    private final KeyGroups groups;
    private final Map<BindTarget, Views> viewsOfBeans = new HashMap<>();
    private final Map<String, String> reasons = new TreeMap<>();

    private record Views(PropertyView wanted, Supplier<PropertyView> before) {}

    Trial(Map<String, String> wanted, Map<String, String> before, Set<String> keys) {
      this.wanted = wanted;
      this.before = before;
      this.view = binding.viewWith(wanted);
      this.earlier = SingletonSupplier.of(() -> binding.viewWith(before));
      this.affected = new Placeholders(view).affectedBy(keys);
      this.groups = new KeyGroups(keys);
      affected.forEach((key, properties) -> {
        for (ConfigurationPropertyName property : properties) {
          binding
              .handles
              .covering(property)
              .forEach(each -> groups.add(key, property, each.target));
        }
      });
      List<String> refreshed = keys.stream().filter(binding.refreshKeys::isAllowed).toList();
      if (!refreshed.isEmpty()) {
        binding.contexts.forEach(context -> addBeans(context, refreshed));
      }
    }

    /** Beans see only the settings that go into the environment. */
    private void addBeans(BoundContext context, List<String> keys) {
      Views views =
          new Views(
              context.viewWith(binding.refreshKeys.select(wanted)),
              SingletonSupplier.of(() -> context.viewWith(binding.refreshKeys.select(before))));
      new Placeholders(views.wanted)
          .affectedBy(keys)
          .forEach((key, properties) -> {
            for (BindTarget bean : context.propertiesBeans()) {
              viewsOfBeans.put(bean, views);
              properties.stream().filter(bean::covers).forEach(each -> groups.add(key, each, bean));
            }
          });
    }

    void checkKeys() {
      ConfiguredValues configured = binding.configured();
      FlagRules flags = new FlagRules(configured, binding);
      affected.forEach((key, properties) -> {
        String value = wanted.get(key);
        if (value != null) {
          refuse(key, binding.keys.whyRefused(key, value));
          refuse(key, configured.whyRefused(key, value));
        }
      });
      reasons.keySet().forEach(affected::remove); // such a value must not be evaluated
      affected.forEach((key, properties) -> {
        refuse(key, LogLevels.whyRefused(key, properties, view));
        refuse(key, flags.whyRefused(key, wanted.get(key), properties, view));
        refuse(key, whyUnresolved(key, properties));
      });
      configured.whyListsAreLost(affected.keySet(), wanted).forEach(this::refuse);
    }

    void checkObjects() {
      Set<String> refused = new HashSet<>(reasons.keySet());
      groups
          .byTarget()
          .forEach((target, changes) -> {
            if (Collections.disjoint(refused, changes.keySet())) {
              Views views = viewsOfBeans.getOrDefault(target, new Views(view, earlier));
              target.refusals(views.wanted, changes, views.before).forEach(this::refuse);
            }
          });
    }

    void refuse(String key, @Nullable String reason) {
      if (reason != null) {
        reasons.putIfAbsent(key, reason);
      }
    }

    Choice choice() {
      Map<String, String> refusals = new LinkedHashMap<>();
      List<Set<String>> refused = groups.of(reasons.keySet());
      for (Set<String> group : refused) {
        List<String> blamed = group.stream().filter(reasons::containsKey).toList();
        blamed.forEach(key -> refusals.put(key, reasons.getOrDefault(key, "")));
        String cause = " is refused together with another key: " + reasons.get(blamed.getFirst());
        group.forEach(key -> refusals.putIfAbsent(key, key + cause));
      }
      return new Choice(SettingValues.with(wanted, refusals.keySet(), before), refusals, refused);
    }

    /** Finds a deletion that a placeholder cannot do without, and a mistyped part of a name. */
    private @Nullable String whyUnresolved(String key, List<ConfigurationPropertyName> properties) {
      return properties.stream()
          .skip(1)
          .filter(each ->
              Placeholders.isUnresolved(each, view)
                  && !Placeholders.isUnresolved(each, earlier.get()))
          .findFirst()
          .map(each ->
              key
                  + (wanted.containsKey(key)
                      ? " is a part of a name in "
                          + each
                          + ", and no property has that name: set that one first"
                      : " cannot be deleted, because "
                          + each
                          + " has no default for it: set another value, or configure one"))
          .orElse(null);
    }
  }
}
