package io.gossip.spring.autoconfigure;

import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Finds auto-configurations that an application names in {@code @Import}. Spring checks their
 * conditions before the node is defined, and silently leaves out all that needs it.
 */
final class PlainImports {

  private static final String PACKAGE = PlainImports.class.getPackageName();
  private static final String NODE = GossipAutoConfiguration.class.getName();
  private static final Logger log = LoggerFactory.getLogger(PlainImports.class);

  private PlainImports() {}

  static void warn(ApplicationContext context) {
    if (!(context.getAutowireCapableBeanFactory()
        instanceof ConfigurableListableBeanFactory beans)) {
      return;
    }
    Map<String, String> importers = new TreeMap<>();
    for (String name : beans.getBeanDefinitionNames()) {
      if (beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
          && bean.getFactoryMethodMetadata() == null) {
        collect(bean.getMetadata(), importers);
      }
    }
    if (!importers.containsKey(NODE)) { // otherwise the application has chosen the order
      importers.forEach((imported, importer) ->
          log.warn(
              "{} has @Import of {}, so Spring leaves out those of its beans that need the gossip node. Remove the import, or use @ImportAutoConfiguration",
              importer,
              imported));
    }
  }

  private static void collect(AnnotationMetadata type, Map<String, String> importers) {
    type.getAnnotations().stream(Import.class)
        .forEach(annotation -> {
          for (String imported : annotation.getStringArray("value")) {
            if (imported.startsWith(PACKAGE) && imported.endsWith("AutoConfiguration")) {
              importers.put(imported, type.getClassName());
            }
          }
        });
  }
}
