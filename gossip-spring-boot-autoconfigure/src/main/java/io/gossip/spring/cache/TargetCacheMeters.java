package io.gossip.spring.cache;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.util.LambdaSafe;
import org.springframework.cache.Cache;

/** Gives a listed cache the meters {@code cache.*} that Spring Boot has for the cache inside it. */
public final class TargetCacheMeters implements CacheMeterBinderProvider<Cache> {

  private final ObjectProvider<CacheMeterBinderProvider<?>> providers;

  /** Creates a provider that asks the others. */
  public TargetCacheMeters(ObjectProvider<CacheMeterBinderProvider<?>> providers) {
    this.providers = providers;
  }

  @Override
  @SuppressWarnings("unchecked") // LambdaSafe calls only the providers for this type of cache
  public @Nullable MeterBinder getMeterBinder(Cache cache, Iterable<Tag> tags) {
    if (!(cache instanceof ListedCache shared)) {
      return null;
    }
    Cache target = shared.target();
    return LambdaSafe.callbacks(
            CacheMeterBinderProvider.class, providers.orderedStream().toList(), target)
        .invokeAnd(provider -> provider.getMeterBinder(target, tags))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }
}
