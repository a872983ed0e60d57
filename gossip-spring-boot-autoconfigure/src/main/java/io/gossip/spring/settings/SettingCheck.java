package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.TrialBinding;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** The check that a setting has to pass, for others that change properties at run time. */
public interface SettingCheck {

  /** Returns the check against these keys and the beans of a context. */
  static SettingCheck of(
      List<String> keys, ConfigurableApplicationContext context, Inspection inspection) {
    SettingKeys allowed = new SettingKeys(keys);
    TrialBinding trial = new TrialBinding(context, inspection);
    return (key, value) -> {
      String reason = allowed.whyRefused(key, value);
      return reason == null ? trial.whyRefused(key, value) : reason;
    };
  }

  /** Returns why the key is not allowed, or a bean would not take the value; or {@code null}. */
  @Nullable String whyRefused(String key, String value);
}
