package io.gossip.spring.revocation;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Makes the readiness state {@code REFUSING_TRAFFIC} while this instance must not serve. An event
 * would not do: Spring Boot overwrites it at the end of the start, and the event at the end of a
 * revocation would overwrite a state that the application has set.
 */
public final class RevokedReadiness implements BeanPostProcessor {

  private final BooleanSupplier isInUse;
  private final ObjectProvider<ClusterRevocations> revocations;

  /** Creates the post-processor, which changes nothing unless revocation is in use. */
  public RevokedReadiness(BooleanSupplier isInUse, ObjectProvider<ClusterRevocations> revocations) {
    this.isInUse = isInUse;
    this.revocations = revocations;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    return bean.getClass() == ApplicationAvailabilityBean.class && isInUse.getAsBoolean()
        ? new Availability()
        : bean;
  }

  private final class Availability extends ApplicationAvailabilityBean {

    @Override
    public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(
        Class<S> type) {
      AvailabilityChangeEvent<S> last = super.getLastChangeEvent(type);
      return last != null
              && last.getState().equals(ReadinessState.ACCEPTING_TRAFFIC)
              && revocations.getObject().whyRefusing().isPresent()
          ? new AvailabilityChangeEvent<>(this, type.cast(ReadinessState.REFUSING_TRAFFIC))
          : last;
    }
  }
}
