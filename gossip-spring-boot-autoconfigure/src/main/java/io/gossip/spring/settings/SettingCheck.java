package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.ObjectBinder;
import io.gossip.spring.settings.binding.Placeholders;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.spring.support.beans.PropertyView;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/** The check that a setting has to pass, for others that put a value into the environment. */
public interface SettingCheck {

  /** Returns the check against these keys and the properties beans of a context. */
  static SettingCheck of(List<String> keys, ConfigurableApplicationContext context) {
    SettingKeys allowed = new SettingKeys(keys);
    Supplier<List<BindTarget>> beans =
        SingletonSupplier.of(new ObjectBinder(context)::propertiesBeans);
    return (key, value) -> {
      String reason = allowed.whyRefused(key, value);
      if (reason != null) {
        return reason;
      }
      Function<Map<String, String>, PropertyView> viewWith =
          top -> PropertyView.overruled(context.getEnvironment(), new SettingValues(top).adapted());
      PropertyView view = viewWith.apply(Map.of(key, value));
      List<ConfigurationPropertyName> properties = new Placeholders(view).affectedBy(key);
      return beans.get().stream()
          .filter(bean -> properties.stream().anyMatch(bean::covers))
          .map(bean -> bean.refusals(view, Map.of(key, properties), () -> viewWith.apply(Map.of())))
          .flatMap(refusals -> refusals.values().stream())
          .findFirst()
          .orElseGet(() -> LogLevels.whyRefused(key, properties, view));
    };
  }

  /** Returns why the key is not allowed, or a bean would not take the value; or {@code null}. */
  @Nullable String whyRefused(String key, String value);
}
