package io.gossip.sim.tool;

import io.gossip.swim.GossipMode;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimSetting;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/** Sets the engine's settings by their names. */
final class Settings {

  private Settings() {}

  /** Returns the settings of a profile. */
  static SwimConfig profile(StatementReader words) {
    return switch (words.word("lan, local or wan")) {
      case "lan" -> SwimConfig.lan();
      case "local" -> SwimConfig.local();
      case "wan" -> SwimConfig.wan();
      default -> throw words.errorAtLastWord("expected lan, local or wan");
    };
  }

  /** Reads a setting's name and value and applies it. */
  static SwimConfig set(SwimConfig config, StatementReader words) {
    String name = words.word("the name of a setting");
    for (SwimSetting<?> setting : SwimSetting.all()) {
      if (setting.name().equals(name)) {
        return set(config, setting, words);
      }
    }
    throw words.errorAtLastWord(
        "no such setting; there are "
            + String.join(
                ", ", SwimSetting.all().stream().map(SwimSetting::name).sorted().toList()));
  }

  private static <T> SwimConfig set(
      SwimConfig config, SwimSetting<T> setting, StatementReader words) {
    T value = setting.type().cast(value(setting.type(), words));
    try {
      return config.toBuilder().set(setting, value).build();
    } catch (IllegalArgumentException e) {
      throw words.errorAtLastWord(String.valueOf(e.getMessage()));
    }
  }

  private static Object value(Class<?> type, StatementReader words) {
    if (type == Duration.class) {
      return words.duration();
    }
    if (type == Integer.class) {
      return words.count(0);
    }
    if (type == Double.class) {
      return words.decimal();
    }
    if (type == Boolean.class) {
      return flag(words);
    }
    if (type == GossipMode.class) {
      return mode(words);
    }
    return words.word("a value");
  }

  private static boolean flag(StatementReader words) {
    String word = words.word("on or off");
    return switch (word) {
      case "on", "true" -> true;
      case "off", "false" -> false;
      default -> throw words.errorAtLastWord("expected on or off");
    };
  }

  private static GossipMode mode(StatementReader words) {
    String wanted = words.word("a mode").replace('-', '_').toUpperCase(Locale.ROOT);
    for (GossipMode mode : GossipMode.values()) {
      if (mode.name().equals(wanted)) {
        return mode;
      }
    }
    throw words.errorAtLastWord("expected one of " + Arrays.toString(GossipMode.values()));
  }
}
