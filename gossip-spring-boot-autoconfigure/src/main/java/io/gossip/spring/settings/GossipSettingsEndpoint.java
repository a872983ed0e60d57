package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingUse;
import io.gossip.spring.actuate.Bodies;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.settings.binding.LogLevels;
import io.gossip.spring.settings.binding.SettingKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The settings of the cluster: {@code /actuator/gossipsettings}. Read-only by default. */
@Endpoint(id = "gossipsettings", defaultAccess = Access.READ_ONLY)
@RegisterReflectionForBinding({
  GossipSettingsEndpoint.Written.class,
  SettingOutcome.class,
  GossipSettingsEndpoint.Refusal.class
})
public final class GossipSettingsEndpoint {

  /** Why a write was refused, with the remedy. */
  public record Refusal(SettingRefusedException.Reason reason, String message) {}

  /**
   * The answer to a write: its {@link ClusterSettings.Receipt}, and what the members do with it.
   */
  public record Written(boolean heldByOthers, boolean stored, SettingOutcome outcome)
      implements OperationResponseBody {}

  private static final int TIMED_OUT = 504;
  private static final int ACCEPTED = 202;
  private static final int FORBIDDEN = 403;
  private static final int CONFLICT = 409;

  private final SettingsService service;
  private final Function<SecurityContext, ShownValues> shownTo;

  /** Creates the endpoint. */
  public GossipSettingsEndpoint(
      SettingsService service, Function<SecurityContext, ShownValues> shownTo) {
    this.shownTo = shownTo;
    this.service = service;
  }

  /** Returns all settings, and whether this application uses them. */
  @ReadOperation
  public SettingsDescriptor settings(SecurityContext security) {
    ShownValues shown = shownTo.apply(security);
    FileKeeper keeper = service.keeper;
    return new SettingsDescriptor(
        service.properties.keys(),
        service.whyReadOnly(),
        service.table.isFetched(),
        entries(shown),
        service.conflicts.stream()
            .map(each ->
                new SettingsDescriptor.Conflict(
                    each.lost().key(),
                    describe(each.lost(), shown),
                    describe(each.won(), shown),
                    each.isOwn()))
            .toList(),
        keeper == null
            ? null
            : new SettingsDescriptor.FileState(
                keeper.file.path().toString(), keeper.file.problems()));
  }

  /**
   * Returns what the members do with a key. With a timeout it waits for them, and the status is 409
   * if one refuses the value and 504 if the time is over.
   *
   * @param value the value to wait for; {@code null} for that of the last write
   * @param service {@code null} for all members
   */
  @ReadOperation
  public WebEndpointResponse<Map<String, Object>> outcome(
      @Selector(match = Selector.Match.ALL_REMAINING) String[] key,
      @Nullable String value,
      @Nullable String service,
      @Nullable Duration timeout,
      SecurityContext security) {
    ShownValues shown = shownTo.apply(security);
    OutcomeQuery query = new OutcomeQuery(this.service, keyOf(key), service);
    if (timeout == null) {
      return new WebEndpointResponse<>(
          Bodies.of(asShown(query.ask(value, OutcomeQuery.ROUND), value, shown)),
          query.lastWrite() == null
              ? WebEndpointResponse.STATUS_NOT_FOUND
              : WebEndpointResponse.STATUS_OK);
    }
    SettingOutcome outcome = query.await(value, timeout);
    int failure = outcome.refused().isEmpty() ? TIMED_OUT : CONFLICT;
    return new WebEndpointResponse<>(
        Bodies.of(asShown(outcome, value, shown)),
        outcome.complete() ? WebEndpointResponse.STATUS_OK : failure);
  }

  /** Sets a key. The status is 202 if only the memory of this process has the write. */
  @WriteOperation
  public WebEndpointResponse<?> set(String key, String value, SecurityContext security) {
    return write(key, value, security);
  }

  /** Deletes a key, and answers like {@link #set}. */
  @DeleteOperation
  public WebEndpointResponse<?> remove(
      @Selector(match = Selector.Match.ALL_REMAINING) String[] key, SecurityContext security) {
    return write(keyOf(key), null, security);
  }

  /**
   * Deletes a key that is given as a parameter, because servers refuse some characters in a path.
   */
  @DeleteOperation
  public WebEndpointResponse<?> removeByParameter(String key, SecurityContext security) {
    return write(key, null, security);
  }

  /** The key of a map may have slashes, and the server drops repeated ones. */
  private String keyOf(String[] path) {
    String key = String.join("/", path);
    Set<String> held = service.table.values().keySet();
    return held.contains(key)
        ? key
        : held.stream()
            .filter(each -> each.replaceAll("/+", "/").equals(key))
            .findFirst()
            .orElse(key);
  }

  private WebEndpointResponse<?> write(
      String key, @Nullable String value, SecurityContext security) {
    try {
      OutcomeQuery query = new OutcomeQuery(service, key, null);
      Setting before = query.lastWrite();

      boolean deletesUnsetKey = value == null && (before == null || before.value() == null);
      Map<String, @Nullable String> changes = new LinkedHashMap<>();
      changes.put(key, value);
      if (deletesUnsetKey) {
        elementsOf(key).forEach(element -> changes.put(element, null));
      }
      CompletionStage<ClusterSettings.Receipt> kept = service.settings().update(changes);
      SettingOutcome outcome = query.ask(value, OutcomeQuery.ROUND);
      if (deletesUnsetKey && changes.size() == 1) {
        outcome =
            outcome.withWarning(
                key + " was not set here, and a deletion never removes a configured value");
      }

      ClusterSettings.Receipt receipt = kept.toCompletableFuture().join();
      return new WebEndpointResponse<>(
          new Written(
              receipt.heldByOthers(),
              receipt.stored(),
              asShown(outcome, value, shownTo.apply(security))),
          receipt.heldByOthers() || receipt.stored() ? WebEndpointResponse.STATUS_OK : ACCEPTED);
    } catch (SettingRefusedException e) {
      return new WebEndpointResponse<>(
          new Refusal(e.reason(), String.valueOf(e.getMessage())), statusOf(e));
    }
  }

  /** Returns the status with which an endpoint answers a refused write. */
  public static int statusOf(SettingRefusedException refusal) {
    return switch (refusal.reason()) {
      case INVALID -> WebEndpointResponse.STATUS_BAD_REQUEST;
      case NOT_ALLOWED -> FORBIDDEN;
      case FULL -> CONFLICT;
      case TOO_MANY -> WebEndpointResponse.STATUS_TOO_MANY_REQUESTS;
      case NOT_RUNNING -> WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
    };
  }

  /** Returns the settings for the elements of a list, which may be valid only together. */
  private List<String> elementsOf(String key) {
    ConfigurationPropertyName list = SettingKeys.parse(key);
    ConfigurationPropertyName first = list.append("[0]");
    Set<String> held = service.table.values().keySet();
    if (held.stream()
        .map(SettingKeys::parse)
        .noneMatch(name -> first.equals(name) || first.isAncestorOf(name))) {
      return List.of(); // it may be a map with numbers as keys
    }
    return held.stream()
        .filter(each -> {
          ConfigurationPropertyName name = SettingKeys.parse(each);
          return list.isAncestorOf(name) && name.isNumericIndex(list.getNumberOfElements());
        })
        .toList();
  }

  private List<SettingsDescriptor.Entry> entries(ShownValues shown) {
    SettingsBinding binding = service.binding();
    List<Setting> held = service.table.entries();
    Map<String, String> allowed = AllowedValues.of(binding.keys, held);
    Map<String, String> values = binding.source.accepted();
    LocalUse uses = new LocalUse(binding);
    List<SettingsDescriptor.Entry> entries = new ArrayList<>();
    for (Setting entry : held) {
      String key = entry.key();
      String value = entry.value();
      if (value == null || SettingKeys.isOfStarter(key)) {
        continue;
      }
      SettingUse use = allowed.containsKey(key) ? uses.of(key) : null;
      String whyNot =
          use != null
                  && (use.state() == SettingUse.State.REFUSED
                      || use.state() == SettingUse.State.WAITING)
              ? use.detail()
              : binding.keys.whyRefused(key, value);
      if (whyNot == null && !value.equals(values.get(key))) {
        whyNot =
            allowed.containsKey(key)
                ? "it is not bound yet"
                : "another spelling of the key is newer";
      }
      entries.add(
          new SettingsDescriptor.Entry(
              key,
              asShown(key, value, shown),
              entry.writer(),
              Instant.ofEpochMilli(entry.stamp()),
              whyNot == null,
              whyNot));
    }
    return entries;
  }

  private static SettingsDescriptor.Write describe(Setting write, ShownValues shown) {
    String value = write.value();
    return new SettingsDescriptor.Write(
        value == null ? null : asShown(write.key(), value, shown),
        write.writer(),
        Instant.ofEpochMilli(write.stamp()));
  }

  /** A request may see the value that it has sent. */
  private static SettingOutcome asShown(
      SettingOutcome outcome, @Nullable String sent, ShownValues shown) {
    String value = outcome.value();
    return value == null || value.equals(sent)
        ? outcome
        : outcome.withValue(asShown(outcome.key(), value, shown));
  }

  private static String asShown(String key, String value, ShownValues shown) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    return shown.value(
        key,
        value,
        ConfiguredValues.FLAGS.isAncestorOf(name) || LogLevels.LEVELS.isAncestorOf(name));
  }
}
