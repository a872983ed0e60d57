package io.gossip.spring.settings.binding;

import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * What an expression such as {@code #{@shop.mail.port}} takes from a bean.
 *
 * @param reader the bean whose annotation has the expression
 * @param bean the first name in it, which may also be no bean
 * @param path the properties that follow
 */
record BeanReference(String reader, String bean, ConfigurationPropertyName path) {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^{}]*}");
  private static final Pattern REFERENCE =
      Pattern.compile("(?:@'([^']+)'|(?<![\\w.'])(\\w+))(\\.[\\w.]+)");

  /** Returns the references in the text of an annotation. */
  static List<BeanReference> in(String reader, String text) {
    if (!text.contains("#{")) {
      return List.of();
    }
    String plain = PLACEHOLDER.matcher(text).replaceAll("").replace("()", "").replace("?.", ".");
    return REFERENCE
        .matcher(plain)
        .results()
        .map(found ->
            new BeanReference(
                reader,
                Objects.requireNonNullElse(found.group(1), found.group(2)),
                SettingKeys.parse(found.group(3).replaceAll("\\.(get|is)(?=\\p{Lu})", "."))))
        .toList();
  }

  /** Returns whether it refers to this bean, or to its scoped proxy. */
  boolean isTo(String name) {
    return name.equals(bean) || name.equals(ScopedProxyUtils.getTargetBeanName(bean));
  }

  /**
   * Returns whether it may change with a property. A getter without a field may read all of them.
   */
  boolean reads(PropertiesBean source, ConfigurationPropertyName property) {
    if (!isTo(source.name()) || !source.declares(property)) {
      return false;
    }
    ConfigurationPropertyName read = source.prefix().append(path);
    return !source.declares(read)
        || read.equals(property)
        || read.isAncestorOf(property)
        || property.isAncestorOf(read);
  }
}
