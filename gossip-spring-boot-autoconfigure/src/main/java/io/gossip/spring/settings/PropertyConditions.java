package io.gossip.spring.settings;

import io.gossip.spring.binding.Placeholders;
import io.gossip.spring.binding.SettingKeys;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The properties that conditions have read. Spring evaluates these before there are any settings.
 */
final class PropertyConditions {
  /** Matches {@code (shop.mail=true)} and {@code (shop.[fax,fax-line])} in the report. */
  private static final Pattern MESSAGE =
      Pattern.compile("@ConditionalOn(?:Boolean)?Property \\(([\\w.-]*)(?:\\[([^]]*)])?");

  private PropertyConditions() {}

  static Set<ConfigurationPropertyName> of(ConfigurableListableBeanFactory factory) {
    Set<ConfigurationPropertyName> names = new HashSet<>();
    ConditionEvaluationReport.get(factory)
        .getConditionAndOutcomesBySource()
        .values()
        .forEach(
            outcomes ->
                outcomes.forEach(
                    each -> {
                      String message = String.valueOf(each.getOutcome().getMessage());
                      Placeholders.namesIn(message).forEach(names::add); // of an expression
                      Matcher found = MESSAGE.matcher(message);
                      while (found.find()) {
                        for (String name :
                            Objects.requireNonNullElse(found.group(2), "").split(",", -1)) {
                          names.add(SettingKeys.parse(found.group(1) + name.strip()));
                        }
                      }
                    }));
    return names;
  }
}
