package io.gossip.sim.tool;

import io.gossip.swim.GossipMode;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimConfigBuilder;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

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

  /** Reads a setting's name and value, and passes it to the builder's method of that name. */
  static SwimConfig set(SwimConfig config, StatementReader words) {
    Map<String, Class<?>> types = new TreeMap<>();
    for (RecordComponent setting : SwimConfig.class.getRecordComponents()) {
      types.put(setting.getName(), setting.getType());
    }
    types.remove("rules");
    String name = words.word("the name of a setting");
    Class<?> type = types.get(name);
    if (type == null) {
      throw words.errorAtLastWord(
          "no such setting; there are " + String.join(", ", types.keySet()));
    }
    Object value = value(type, words);
    try {
      SwimConfigBuilder builder = config.toBuilder();
      SwimConfigBuilder.class.getMethod(name, type).invoke(builder, value);
      return builder.build();
    } catch (IllegalArgumentException e) {
      throw words.errorAtLastWord(String.valueOf(e.getMessage()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the builder must have a method " + name, e);
    }
  }

  private static Object value(Class<?> type, StatementReader words) {
    if (type == Duration.class) {
      return words.duration();
    }
    if (type == int.class) {
      return words.count(0);
    }
    if (type == double.class) {
      return words.decimal();
    }
    if (type == boolean.class) {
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
