package io.gossip.spring.settings;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.SettingKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The allowed keys that an application asks its environment for, although no setting goes there.
 * Thread-safe.
 */
public final class EnvironmentReads {

  static final String PROPERTY = "gossip.settings.refresh-keys";

  private static final String REMEDIES =
      "Read such a key through a handle (ClusterSettings.bind), or list it in "
          + PROPERTY
          + " to get Spring Cloud's refresh. If the configured value is meant, ";

  private static final String OR_NONE = "set " + PROPERTY + "=none";

  private static final int MOST_NAMES = 10_000;
  private static final int MOST_SHOWN = 20;
  private static final ScopedValue<Boolean> IS_LISTING = ScopedValue.newInstance();

  private final SettingKeys keys;
  private final SettingKeys refreshKeys;
  private final Thread starter = Thread.currentThread();

  /** Allowed names and their ancestors, each with whether the starting thread has asked. */
  private final Map<ConfigurationPropertyName, Boolean> asked = new ConcurrentHashMap<>();

  /**
   * Ancestors of allowed names whose parts were asked for one by one, as those of an object are.
   * Any other ancestor may be a map, which takes all keys below it.
   */
  private final Set<ConfigurationPropertyName> objects = ConcurrentHashMap.newKeySet();

  /** Names that were bound as maps. Their entries are asked for one by one too. */
  private final Set<ConfigurationPropertyName> maps = ConcurrentHashMap.newKeySet();

  EnvironmentReads(SettingKeys keys, SettingKeys refreshKeys) {
    this.keys = keys;
    this.refreshKeys = refreshKeys;
  }

  /** Runs work that goes through all properties, which is no use of them. */
  public static <T extends @Nullable Object> T listing(Supplier<T> work) {
    return ScopedValue.where(IS_LISTING, true).call(work::get);
  }

  void note(ConfigurationPropertyName name) {
    if (name.isEmpty()
        || IS_LISTING.isBound()
        || LogLevels.LEVELS.equals(name)
        || LogLevels.LEVELS.isAncestorOf(name)) {
      return;
    }
    ConfigurationPropertyName parent = name.getParent();
    if (asked.containsKey(parent) && !keys.include(parent)) {
      objects.add(parent);
    }
    if (keys.concerns(name) && !isRefreshed(name) && asked.size() < MOST_NAMES) {
      asked.merge(name, Thread.currentThread().equals(starter), Boolean::logicalOr);
    }
  }

  /** Returns a handler that notes the maps of {@code @ConfigurationProperties}. */
  BindHandler notingMaps(BindHandler parent) {
    return new AbstractBindHandler(parent) {
      @Override
      public <T> @Nullable Bindable<T> onStart(
          ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        if (Map.class.isAssignableFrom(target.getType().toClass())
            && keys.concerns(name)
            && maps.size() < MOST_NAMES) {
          maps.add(name);
        }
        return super.onStart(name, target, context);
      }
    };
  }

  /** A map or list is asked for as a whole and in parts, and may be listed in either way. */
  private boolean isRefreshed(ConfigurationPropertyName name) {
    if (maps.contains(name) && keys.exceedBelow(name, refreshKeys)) {
      return false;
    }
    ConfigurationPropertyName list = ConfiguredValues.listOf(name);
    return refreshKeys.concerns(name) || (list != null && refreshKeys.include(list));
  }

  /**
   * Fails the start if it has asked for a key, unless the application has chosen keys to refresh.
   * What other threads do meanwhile is chance.
   */
  void failIfStartHasAsked() {
    String names = names(name -> asked.getOrDefault(name, false));
    if (!names.isEmpty() && refreshKeys.isEmpty()) {
      throw new InvalidGossipPropertyException(
          PROPERTY,
          "",
          "must be set (the application reads "
              + names
              + " from its Environment (by @Value, @ConfigurationProperties or a call), which"
              + " settings do not reach. "
              + REMEDIES
              + OR_NONE
              + ")");
    }
  }

  @Nullable Problem problem(NodeId self) {
    String names = names(any -> true);
    return names.isEmpty()
        ? null
        : new Problem(
            Problem.Kind.SETTING_IGNORED,
            self,
            "The application has read "
                + names
                + " from its Environment, which settings do not reach",
            REMEDIES
                + (refreshKeys.isEmpty() ? OR_NONE : "take the key out of gossip.settings.keys"));
  }

  private String names(Predicate<ConfigurationPropertyName> counts) {
    List<String> names =
        asked.keySet().stream()
            .filter(name -> counts.test(name) && (maps.contains(name) || !objects.contains(name)))
            .map(name -> keys.include(name) ? name.toString() : name + ".*")
            .sorted()
            .toList();
    return String.join(", ", names.subList(0, Math.min(names.size(), MOST_SHOWN)))
        + (names.size() > MOST_SHOWN ? " and " + (names.size() - MOST_SHOWN) + " more" : "");
  }
}
