package io.gossip.spring.loadbalancer.clients;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Arrays;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.util.UriBuilderFactory;

/**
 * Finds the methods of HTTP interfaces that name no host, and so need a base URL.
 *
 * @param beans resolve the placeholders in annotations
 */
record RelativeUrls(ConfigurableBeanFactory beans) {

  boolean occurIn(Class<?> type) {
    return !namesHost(type) && Arrays.stream(type.getMethods()).anyMatch(this::isRelative);
  }

  private boolean isRelative(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, HttpExchange.class)
        && !namesHost(method)
        && Arrays.stream(method.getParameterTypes())
            .noneMatch(each -> each == URI.class || UriBuilderFactory.class.isAssignableFrom(each));
  }

  private boolean namesHost(AnnotatedElement element) {
    HttpExchange exchange = AnnotatedElementUtils.findMergedAnnotation(element, HttpExchange.class);
    return exchange != null
        && String.valueOf(beans.resolveEmbeddedValue(exchange.url())).contains("://");
  }
}
