package io.gossip.spring.lifecycle;

import io.gossip.spring.service.ServiceStatus;
import org.jspecify.annotations.Nullable;

/** Is told of each status that an operator sets for the {@link LocalService}. It must not block. */
@FunctionalInterface
public interface OverrideListener {

  /**
   * Handles a status that is in force now.
   *
   * @param status {@code null} if the operator has cancelled it
   * @param through the endpoint or bean with which it was set
   * @param isLasting whether it is meant for the next process with this instance id too
   */
  void overridden(@Nullable ServiceStatus status, String through, boolean isLasting);
}
