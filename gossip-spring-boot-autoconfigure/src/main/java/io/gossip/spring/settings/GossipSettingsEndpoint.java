package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** The settings of the cluster: {@code /actuator/gossipsettings}. Read-only by default. */
@Endpoint(id = "gossipsettings", defaultAccess = Access.READ_ONLY)
@RegisterReflectionForBinding({ClusterSettings.Receipt.class, GossipSettingsEndpoint.Refusal.class})
public final class GossipSettingsEndpoint {

  /** Why a write was refused, with the remedy. */
  public record Refusal(SettingRefusedException.Reason reason, String message) {}

  private static final int ACCEPTED = 202;
  private static final int FORBIDDEN = 403;
  private static final int CONFLICT = 409;

  private final SettingsService service;

  /** Creates the endpoint. */
  public GossipSettingsEndpoint(SettingsService service) {
    this.service = service;
  }

  /** Returns all settings, and whether this application uses them. */
  @ReadOperation
  public SettingsDescriptor settings() {
    FileKeeper keeper = service.keeper;
    return new SettingsDescriptor(
        service.properties.keys(),
        service.table.whyReadOnly().orElse(null),
        entries(),
        service.conflicts.stream()
            .map(
                each ->
                    new SettingsDescriptor.Conflict(
                        each.lost().key(),
                        describe(each.lost()),
                        describe(each.won()),
                        each.isOwn()))
            .toList(),
        keeper == null
            ? null
            : new SettingsDescriptor.FileState(
                keeper.file.path().toString(), keeper.file.problems()));
  }

  /** Sets a key. The status is 202 if only the memory of this process has the write. */
  @WriteOperation
  public WebEndpointResponse<?> set(String key, String value) {
    return write(key, value);
  }

  /** Deletes a key, and answers like {@link #set}. */
  @DeleteOperation
  public WebEndpointResponse<?> remove(
      @Selector(match = Selector.Match.ALL_REMAINING) String... key) {
    return write(String.join("/", key), null); // the key of a map may have slashes
  }

  private WebEndpointResponse<?> write(String key, @Nullable String value) {
    try {
      ClusterSettings.Receipt receipt =
          service
              .settings()
              .update(Collections.singletonMap(key, value))
              .toCompletableFuture()
              .join();
      return new WebEndpointResponse<>(
          receipt,
          receipt.heldByOthers() || receipt.stored() ? WebEndpointResponse.STATUS_OK : ACCEPTED);
    } catch (SettingRefusedException e) {
      int status =
          switch (e.reason()) {
            case INVALID -> WebEndpointResponse.STATUS_BAD_REQUEST;
            case NOT_ALLOWED -> FORBIDDEN;
            case FULL -> CONFLICT;
            case TOO_MANY -> WebEndpointResponse.STATUS_TOO_MANY_REQUESTS;
            case NOT_RUNNING -> WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
          };
      return new WebEndpointResponse<>(
          new Refusal(e.reason(), String.valueOf(e.getMessage())), status);
    }
  }

  private List<SettingsDescriptor.Entry> entries() {
    SettingsBinding binding = service.binding;
    List<Setting> held = service.table.entries();
    Map<String, String> allowed = binding.allowed(held);
    Map<String, String> values = binding.source.values();
    Map<String, String> reasons = new HashMap<>(binding.refusals());
    binding.contexts.forEach(context -> reasons.putAll(context.withoutEffect(values)));
    List<SettingsDescriptor.Entry> entries = new ArrayList<>();
    for (Setting entry : held) {
      String key = entry.key();
      String value = entry.value();
      if (value == null) {
        continue;
      }
      String whyNot = reasons.getOrDefault(key, binding.keys.whyRefused(key, value));
      if (whyNot == null && !value.equals(values.get(key))) {
        whyNot =
            allowed.containsKey(key)
                ? "it is not bound yet"
                : "another spelling of the key is newer";
      }
      entries.add(
          new SettingsDescriptor.Entry(
              key,
              value,
              entry.writer(),
              Instant.ofEpochMilli(entry.stamp()),
              whyNot == null,
              whyNot));
    }
    return entries;
  }

  private static SettingsDescriptor.Write describe(Setting write) {
    return new SettingsDescriptor.Write(
        write.value(), write.writer(), Instant.ofEpochMilli(write.stamp()));
  }
}
