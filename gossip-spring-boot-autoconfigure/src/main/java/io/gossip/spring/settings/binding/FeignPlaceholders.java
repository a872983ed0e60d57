package io.gossip.spring.settings.binding;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.StringUtils;

/**
 * The properties that Feign clients use. Spring Cloud resolves their annotation before there are
 * settings.
 */
public final class FeignPlaceholders {

  private static final String PACKAGE = "org.springframework.cloud.openfeign.";
  private static final List<String> ADDRESS = List.of("url", "path");

  /** The beans that each client has with {@code refresh-enabled}. */
  private static final Pattern SCOPED =
      Pattern.compile(
          "scopedTarget\\.(?:(" + PACKAGE + "RefreshableUrl)|feign\\.Request\\.Options)-(.+)");

  private FeignPlaceholders() {}

  /**
   * Resolves the address of a client again, if this bean is its factory and a setting is a part of
   * it.
   */
  public static void resolveAgain(
      Object bean, Predicate<ConfigurationPropertyName> isSet, PropertyResolver environment) {
    Class<?> type =
        bean.getClass().getName().equals(PACKAGE + "FeignClientFactoryBean")
            ? ((FactoryBean<?>) bean).getObjectType()
            : null;
    if (type == null) {
      return;
    }
    BeanWrapper factory = PropertyAccessorFactory.forBeanPropertyAccess(bean);
    for (String part : ADDRESS) {
      String text = attribute(type, part);
      if (!isExpression(text)
          && Placeholders.namesIn(text + Placeholders.withWholeNames(text, environment))
              .anyMatch(isSet)) {
        factory.setPropertyValue(
            part, StringUtils.trimTrailingCharacter(environment.resolvePlaceholders(text), '/'));
      }
    }
  }

  /** Returns what a bean reads when it is created, if it belongs to a client. */
  static Stream<Injection> injections(String bean, Class<?> type) {
    Matcher scoped = SCOPED.matcher(bean);
    if (!scoped.matches()) {
      return Stream.of(url(attribute(type, "url")), Injection.ofText(attribute(type, "path")))
          .filter(each -> !isExpression(each.text()));
    }
    String client = scoped.group(2);
    return scoped.group(1) != null
        ? Stream.of(url(placeholder(client, "url")))
        : Stream.of("connect-timeout", "read-timeout", "follow-redirects")
            .flatMap(
                option -> Stream.of(placeholder(client, option), placeholder("default", option)))
            .map(Injection::ofText);
  }

  /** Returns the properties of a client that not even a stored setting changes. */
  static Stream<ConfigurationPropertyName> fixed(Class<?> type) {
    return Stream.concat(
            Stream.of(attribute(type, "name"), attribute(type, "contextId")),
            ADDRESS.stream()
                .map(part -> attribute(type, part))
                .filter(FeignPlaceholders::isExpression))
        .flatMap(Placeholders::namesIn);
  }

  private static Injection url(String text) {
    return new Injection(
        text,
        "a URL",
        url -> URI.create(url.isEmpty() || url.contains("://") ? url : "http://" + url));
  }

  private static String placeholder(String client, String option) {
    return "${spring.cloud.openfeign.client.config." + client + "." + option + ":}";
  }

  private static String attribute(Class<?> type, String name) {
    return MergedAnnotations.from(
            Proxy.isProxyClass(type) && type.getInterfaces().length > 0
                ? type.getInterfaces()[0]
                : type)
        .get(PACKAGE + "FeignClient")
        .getValue(name, String.class)
        .orElse("");
  }

  private static boolean isExpression(String text) {
    return text.contains("#{");
  }
}
