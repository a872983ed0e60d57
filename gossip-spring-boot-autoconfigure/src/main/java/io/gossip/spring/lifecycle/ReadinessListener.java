package io.gossip.spring.lifecycle;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/** Listens to the application's readiness, which decides whether its service is called. */
public final class ReadinessListener
    implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

  private final ServiceAnnouncement announcement;
  private final ApplicationContext context;

  /** Creates a listener for this context, but not for its children. */
  public ReadinessListener(ServiceAnnouncement announcement, ApplicationContext context) {
    this.announcement = announcement;
    this.context = context;
  }

  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
    if (event.getSource() instanceof ApplicationContext source && !context.equals(source)) {
      return; // the readiness of a child context is not that of the application
    }
    boolean accepting = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
    if (accepting || !isClosing()) {
      announcement.readiness(accepting);
    }
  }

  /**
   * Returns whether the context is closing. A closing context first refuses traffic and only then
   * says that it closes. The service should change to {@code LEAVING} at once, and not to {@code
   * OUT_OF_SERVICE} before.
   */
  private static boolean isClosing() {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames ->
            frames.anyMatch(frame ->
                frame.getMethodName().equals("doClose")
                    && ApplicationContext.class.isAssignableFrom(frame.getDeclaringClass())));
  }
}
