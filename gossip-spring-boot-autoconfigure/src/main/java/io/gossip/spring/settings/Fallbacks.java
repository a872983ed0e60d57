package io.gossip.spring.settings;

import io.gossip.spring.settings.AcceptedValues.Choice;
import io.gossip.spring.settings.binding.SettingKeys;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One search for the values to use: those of the cluster where they pass, and else the last good
 * ones.
 */
final class Fallbacks {
  private static final int MOST_TRIED_AGAIN = 16;

  private final Map<String, String> wanted;
  private final Function<Map<String, String>, Choice> trial;
  private final Function<String, @Nullable String> lastGood;
  private final Map<String, String> reasons = new TreeMap<>();
  private Map<String, String> chosen;

  Fallbacks(
      Map<String, String> wanted,
      Function<Map<String, String>, Choice> trial,
      Function<String, @Nullable String> lastGood) {
    this.wanted = wanted;
    this.trial = trial;
    this.lastGood = lastGood;
    this.chosen = new TreeMap<>(wanted);
  }

  /**
   * Returns the result.
   *
   * @param suspects keys whose values were refused before. They give way first, because good values
   *     may fail beside them
   */
  Choice choose(Predicate<String> suspects) {
    for (Map<String, String> failed = trial.apply(chosen).refusals();
        !failed.isEmpty();
        failed = trial.apply(chosen).refusals()) {
      List<String> first =
          failed.keySet().stream()
              .filter(suspects)
              .filter(key -> !reasons.containsKey(key))
              .toList();
      failed.forEach((key, reason) -> {
        if (first.isEmpty() || first.contains(key)) {
          giveWay(key, reason);
        }
      });
    }
    if (reasons.size() > 1) {
      List<String> keys = reasons.keySet().stream().limit(MOST_TRIED_AGAIN).toList();
      keys.forEach(key -> tryAgain(List.of(key)));
      // Some are valid only together: the keys of one object, or all but a wrong one.
      keys.stream()
          .collect(Collectors.groupingBy(key -> SettingKeys.parse(key).getParent()))
          .values()
          .forEach(this::tryAgain);
      keys.forEach(wrong -> tryAgain(keys.stream().filter(key -> !key.equals(wrong)).toList()));
    }
    return new Choice(chosen, reasons);
  }

  /** A last good value that fails too is dropped. */
  private void giveWay(String key, String reason) {
    String good = reasons.putIfAbsent(key, reason) == null ? lastGood.apply(key) : null;
    chosen.compute(key, (same, refused) -> good);
  }

  private void tryAgain(List<String> keys) {
    Map<String, String> tried = new TreeMap<>(chosen);
    keys.forEach(key -> tried.compute(key, (same, good) -> wanted.get(key)));
    if (trial.apply(tried).refusals().isEmpty()) {
      chosen = tried;
      keys.forEach(reasons::remove);
    }
  }
}
