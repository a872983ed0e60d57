package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingUse.State;
import io.gossip.spring.flag.FlagKind;
import io.gossip.spring.flag.FlagReads;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.Placeholders;
import io.gossip.spring.settings.binding.SettingsSource;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** What this application does with its settings, at one moment. */
final class LocalUse {

  /** To members of every version, this is an answer that completes the outcome. */
  static final SettingUse REFRESHED = new SettingUse(State.APPLIED, "refreshed");

  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

  private final SettingsBinding binding;
  private final Placeholders placeholders;
  private final ConfiguredValues configured;

  LocalUse(SettingsBinding binding) {
    this.binding = binding;
    this.placeholders = new Placeholders(binding.view);
    this.configured = binding.configured();
  }

  /** Returns the answer for the writer of a setting. */
  static SettingUse answer(SettingsBinding binding, Setting write) {
    if (!binding.keys.isAllowed(write.key())) {
      return SettingUse.of(State.UNUSED);
    }
    return binding.hasHandled(write)
        ? new LocalUse(binding).of(write.key())
        : SettingUse.of(State.UNDECIDED);
  }

  SettingUse of(String key) {
    SettingUse use = ofAccepted(key); // first, because a refusal is noted before its values go back
    String refusal = binding.accepted.refusals.reasons().get(key);
    if (refusal != null) {
      return new SettingUse(State.REFUSED, refusal);
    }
    return binding.accepted.refusals.isOpen(key) ? SettingUse.of(State.UNDECIDED) : use;
  }

  private SettingUse ofAccepted(String key) {
    String value = binding.source.accepted().get(key);
    if (!Objects.equals(value, binding.settled().get(key))) {
      return SettingUse.of(State.UNDECIDED);
    }
    List<ConfigurationPropertyName> properties = placeholders.affectedBy(key);
    String obstacle = value == null ? null : whyWithoutEffect(key, value, properties);
    if (obstacle == null) {
      obstacle = whyListenerLacks(key);
    }
    if (obstacle != null) {
      return new SettingUse(State.REFUSED, obstacle);
    }
    if (binding.refreshKeys.isAllowed(key)) {
      return binding.refresh.hasEnded(key, value)
          ? REFRESHED
          : new SettingUse(State.WAITING, "the refresh waits for its wave");
    }
    boolean isUsed = properties.stream().anyMatch(each -> isUsed(each, value == null));
    return SettingUse.of(isUsed ? State.APPLIED : State.UNUSED);
  }

  private boolean isUsed(ConfigurationPropertyName property, boolean isDeleted) {
    return LogLevels.LEVELS.isAncestorOf(property)
        || binding.handles.covering(property).anyMatch(handle -> isDeleted || handle.has(property))
        || (ConfiguredValues.isFlag(property)
            && (configured.valueOf(property) != null
                || configured.isList(property)
                || FlagReads.include(property, binding.application.getBeanFactory())));
  }

  private @Nullable String whyWithoutEffect(
      String key, String value, List<ConfigurationPropertyName> properties) {
    String above = SettingsSource.overriddenBy(binding.view, key);
    if (above != null) {
      return "the property source " + above + " overrides it: remove it there";
    }
    for (Matcher index = INDEX.matcher(key); index.find(); ) {
      String list = key.substring(0, index.start());
      if (binding.source.valueOf(list) != null) { // Spring Boot prefers it to the elements
        return "the setting " + list + " has the whole list, and hides it: delete one of them";
      }
    }
    if (properties.stream().anyMatch(binding.logLevels::isLost)) {
      return "a reload of the logging configuration or the loggers endpoint has changed the level: set it again";
    }
    ConfigurationPropertyName name = properties.getFirst();
    String inFile = configured.valueOf(name);
    // A caller that cannot read a configured text or number has made the mistake itself.
    return ConfiguredValues.isFlag(name)
            && (inFile == null || FlagKind.of(inFile) == FlagKind.SWITCH)
        ? FlagReads.whyUnusable(name, value, binding.application.getBeanFactory())
        : null;
  }

  private @Nullable String whyListenerLacks(String key) {
    return binding.contexts.stream()
        .flatMap(context -> Stream.ofNullable(context.listenerFailures.get(key)))
        .findFirst()
        .map(thrown ->
            "a listener of the change has thrown "
                + thrown
                + ": see the log, and set this or another value again")
        .orElse(null);
  }
}
