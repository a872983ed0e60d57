package io.gossip.compatibility;

import java.util.List;
import java.util.stream.Stream;

/**
 * All ways in which this version breaks programs of the released one on purpose, because users gain
 * by it. {@link DeliberateBreakTest} demands the upgrade step of each in the changelog.
 */
enum DeliberateBreak {
  JAVA_25("Java 25 is required."),
  OLD_SPRING_BOOT("Spring Boot 4.0.7 or newer is required."),
  NEWER_SPRING_CLOUD("The starter brings Spring Cloud 2026.0."),
  NATIVE_ACCESS("The node takes epoll only if the JVM allows native access."),
  MISSING_PLACEHOLDER("A placeholder without a value fails the start."),
  SECRETS_OF_TESTS("An isolated test has a key of its own, and neither TLS nor signatures."),
  FILE_MODE("Only their owner can read new files of settings and revocations."),
  UNSAFE_REVOCATION("A revocation that is neither stored nor held by others gets the status 202."),
  NO_KEY("Without a key, a node stays on its machine."),
  WEAK_SECRETS("Secrets that can be guessed fail the start outside loopback."),
  ADDRESSEE("An application refuses a load-balanced call that is meant for another."),
  HIDDEN_VALUES("Endpoints hide the values of metadata and settings."),
  REGISTRY_UNDER_STAR("`serviceregistry` is read-only if only a star exposes it."),
  SETTINGS_NEED_FILE("A setting is refused while no member stores settings in a file."),
  LASTING_STATUS("A member with a fixed id stays out of service when it restarts."),
  GENERATED_SUBJECT("A generated node id cannot be revoked."),
  FIRST_REVOCATIONS("An instance is not ready before its first revocation list."),
  OWN_ROW("A process joins through the table of seeds only with a row of its own."),
  SETTINGS_REACH_HANDLES(
      "A setting reaches handles, flags and log levels, and no longer the `Environment`.",
      "event Wave",
      "property gossip.settings.inspect-code:",
      "property gossip.settings.refresh-scope:"),
  WHOLE_UPDATES("A handle takes or refuses its changed keys together."),
  RETRIED_GET("A GET whose connection breaks is retried at another instance."),
  WEIGHTS("Weights count without the configuration `weighted`."),
  FEWER_SERIES("A series of meters appears when it is first needed."),
  OLD_MEMBERS(
      "Members from before 661aeba6 are not supported.",
      "io.gossip.wire.MessageType.JOURNAL_",
      "meter gossip.messages: COUNTER, no unit, tag type = journal",
      "endpoint gossip, field messages.tooOld:",
      "io.gossip.message.MessageStats(",
      "io.gossip.message.MessageStats.tooOld()",
      "io.gossip.message.MessageStats: had the components",
      "io.gossip.message.Publication(",
      "io.gossip.message.Publication.tooOld()",
      "io.gossip.message.Publication: had the components",
      "io.gossip.spring.settings.SettingOutcome(",
      "io.gossip.spring.settings.SettingOutcome.tooOld()",
      "io.gossip.spring.settings.SettingOutcome: had the components",
      "io.gossip.registry.WriteResult.TOO_OLD:",
      "io.gossip.setting.SettingUse$State.TOO_OLD:",
      "io.gossip.swim.Rule.BROADCASTS:"),
  OLD_NAMES(
      "Names that served programs from before 661aeba6 are gone.",
      "meter gossip.shell:",
      "property gossip.loadbalancer.feedback.patience:",
      "property gossip.loadbalancer.feedback.min-wait:",
      "io.gossip.spring.GossipProperties$Feedback.patience()",
      "io.gossip.spring.autoconfigure.GossipMessagesReportAutoConfiguration:",
      "io.gossip.membership.MembershipEvent$Failed(",
      "io.gossip.membership.MembershipEvent$Joined(",
      "io.gossip.membership.MembershipEvent$Recovered(",
      "io.gossip.membership.MembershipEvent$Suspected(",
      "io.gossip.swim.SwimConfig(",
      "io.gossip.swim.SwimConfig.further()",
      "io.gossip.swim.SwimConfig.get(",
      "io.gossip.swim.SwimConfigBuilder.set(",
      "io.gossip.swim.SwimSetting:");

  private final String title;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> findings;

  /**
   * Names a break.
   *
   * @param title the bold sentence with which its entry in the changelog begins
   * @param findings how the lines begin that {@link PublicApiTest} and {@link ContractTest} report
   *     for it
   */
  DeliberateBreak(String title, String... findings) {
    this.title = title;
    this.findings = List.of(findings);
  }

  String title() {
    return title;
  }

  /** Returns those of a test's findings that belong to no deliberate break. */
  static List<String> notAmong(List<String> found) {
    List<String> deliberate = Stream.of(values()).flatMap(each -> each.findings.stream()).toList();
    return found.stream().filter(line -> deliberate.stream().noneMatch(line::startsWith)).toList();
  }
}
