package io.gossip.spring.settings;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The answer of {@code /actuator/gossipsettings}.
 *
 * @param keys the value of {@code gossip.settings.keys}
 * @param whyReadOnly {@code null} if this member may write
 * @param fetched whether another member has sent its settings; until then some may be missing
 * @param settings all that the cluster holds, ordered by key
 * @param conflicts the latest, the newest first
 * @param file {@code null} without {@code gossip.settings.file}
 */
public record SettingsDescriptor(
    List<String> keys,
    @Nullable String whyReadOnly,
    boolean fetched,
    List<Entry> settings,
    List<Conflict> conflicts,
    @Nullable FileState file)
    implements OperationResponseBody {

  /**
   * One setting.
   *
   * @param inForce whether this application uses the value
   * @param whyNot {@code null} if it does
   */
  public record Entry(
      String key,
      String value,
      String writer,
      Instant time,
      boolean inForce,
      @Nullable String whyNot) {}

  /**
   * Two writes of a key that did not know each other.
   *
   * @param own whether this member has made the one that has lost
   */
  public record Conflict(String key, Write lost, Write won, boolean own) {}

  /**
   * One side of a conflict.
   *
   * @param value {@code null} for a deletion
   */
  public record Write(@Nullable String value, String writer, Instant time) {}

  /**
   * The state of the file.
   *
   * @param problems why it is not read or written, and which of its lines are refused
   */
  public record FileState(String path, List<String> problems) {}
}
