package io.gossip.spring.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.cache.CacheManager;

/** What a native image needs for the listed caches. */
public final class CacheHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    if (KeyText.PARTS != null) {
      hints.reflection().registerField(KeyText.PARTS);
    }
    hints
        .reflection()
        .registerTypeIfPresent(
            loader,
            "javax.cache.configuration.MutableConfiguration",
            MemberCategory.INVOKE_PUBLIC_METHODS);
    hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(CacheManager.class));
    hints.reflection().registerType(CacheManager.class, MemberCategory.INVOKE_PUBLIC_METHODS);
  }
}
