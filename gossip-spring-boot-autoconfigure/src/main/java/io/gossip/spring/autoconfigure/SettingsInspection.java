package io.gossip.spring.autoconfigure;

import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.inspection.CodeInspection;
import org.springframework.context.ConfigurableApplicationContext;

/** Chooses the inspection for settings and for the bus, which both take their keys. */
final class SettingsInspection {

  private SettingsInspection() {}

  static Inspection of(ConfigurableApplicationContext context) {
    return SettingKeys.areIn(context.getEnvironment())
        ? CodeInspection.create(context)
        : Inspection.NONE;
  }
}
