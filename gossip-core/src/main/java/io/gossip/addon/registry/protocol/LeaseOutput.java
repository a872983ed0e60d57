package io.gossip.addon.registry.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the state machine of leases tells the application. */
public interface LeaseOutput {
  /** Shows a lease; {@code null} if it is no longer listed. */
  void changed(String key, @Nullable LeaseRow lease);

  /**
   * Says for how many seconds the cluster has had leases; 0 if it has none, or this node may lack
   * some.
   */
  void heldFor(int seconds);

  /**
   * Asks to look for the processes of leases whose renewals may go astray. See {@link
   * LeaseProtocol#foundAlive}.
   */
  void doubted(List<LeaseRow> leases);
}
