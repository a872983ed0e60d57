package io.gossip.spring.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.jcache.interceptor.JCacheOperation;
import org.springframework.cache.jcache.interceptor.JCacheOperationSource;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** The methods of the application's beans that have cache annotations. Immutable. */
final class CachedMethods {

  private static final Logger log = LoggerFactory.getLogger(CachedMethods.class);

  /**
   * One annotation.
   *
   * @param keyForm all declarations that decide its keys; empty if it only evicts
   * @param putsByOwnResolver whether it is a {@code @CachePut} that names a manager or resolver
   */
  private record Use(Set<String> caches, String keyForm, boolean putsByOwnResolver) {}

  private final List<Use> uses;

  private CachedMethods(List<Use> uses) {
    this.uses = uses;
  }

  /** Spring has read these annotations already, and answers from its memory. */
  static CachedMethods in(ListableBeanFactory beans) {
    List<Use> uses = new ArrayList<>();
    Collection<CacheOperationSource> sources =
        beans.getBeansOfType(CacheOperationSource.class).values();
    for (String bean : beans.getBeanDefinitionNames()) {
      Class<?> found = targetClassOf(bean, beans);
      if (found == null || found.getName().startsWith("org.springframework.")) {
        continue;
      }
      Class<?> type = ClassUtils.getUserClass(found);
      try {
        for (Method method : ReflectionUtils.getAllDeclaredMethods(type)) {
          for (CacheOperationSource source : sources) {
            Stream.ofNullable(source.getCacheOperations(method, type))
                .flatMap(Collection::stream)
                .forEach(operation -> uses.add(useOf(operation, method, type)));
          }
        }
        if (CacheTypes.HAS_JCACHE_ANNOTATIONS) {
          uses.addAll(OfJCache.usesIn(type, beans));
        }
      } catch (IllegalStateException | LinkageError e) {
        log.debug("The methods of {} cannot be read", type, e);
      }
    }
    return new CachedMethods(uses);
  }

  /** Returns the names of the caches in all annotations. */
  Set<String> names() {
    return namesOf(any -> true);
  }

  /** Returns those in a {@code @CachePut} that does not use the default resolver. */
  Set<String> putByOwnResolver() {
    return namesOf(Use::putsByOwnResolver);
  }

  /**
   * Returns the declarations that decide the keys of a cache, in a fixed order. If no annotation
   * names the cache, those count whose resolver may have chosen it.
   */
  List<String> keyFormsOf(String cache, SharedCaches listed) {
    Predicate<Use> counts;
    if (uses.stream().anyMatch(use -> use.caches.contains(cache))) {
      counts = use -> use.caches.contains(cache);
    } else if (listed.names().contains(cache)) {
      counts = use -> use.caches.isEmpty();
    } else { // as with a name for each tenant
      counts = use -> use.caches.stream().noneMatch(listed::isListed);
    }
    return uses.stream()
        .filter(counts)
        .map(Use::keyForm)
        .filter(form -> !form.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** The proxy for an interface would hide the annotations of the class. */
  private static @Nullable Class<?> targetClassOf(String bean, ListableBeanFactory beans) {
    return beans instanceof ConfigurableListableBeanFactory factory
            && factory.containsSingleton(bean)
            && !factory.isFactoryBean(bean)
            && factory
                    .getMergedBeanDefinition(bean)
                    .getAttribute(AutoProxyUtils.ORIGINAL_TARGET_CLASS_ATTRIBUTE)
                instanceof Class<?> target
        ? target
        : beans.getType(bean, false);
  }

  private Set<String> namesOf(Predicate<Use> filter) {
    return uses.stream()
        .filter(filter)
        .flatMap(use -> use.caches.stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Use useOf(CacheOperation operation, Method method, Class<?> type) {
    return new Use(
        operation.getCacheNames(),
        operation instanceof CacheEvictOperation ? "" : keyForm(operation, method, type),
        operation instanceof CachePutOperation
            && StringUtils.hasText(operation.getCacheManager() + operation.getCacheResolver()));
  }

  /** Leaves out what a key cannot depend on, so that methods with the same keys count as one. */
  private static String keyForm(CacheOperation operation, Method method, Class<?> type) {
    String key = operation.getKey();
    StringBuilder form = new StringBuilder(parameterTypes(method, type));
    form.append(key).append(' ').append(operation.getKeyGenerator());
    if (!key.isEmpty()) {
      Stream.of(method.getParameters()).forEach(each -> form.append(' ').append(each.getName()));
    }
    if (key.contains("method") || !operation.getKeyGenerator().isEmpty()) {
      form.append(' ').append(method.getName());
    }
    if (key.contains("#result")) {
      form.append(describe(ResolvableType.forMethodReturnType(method, type).toClass()));
    }
    return form.toString();
  }

  private static String parameterTypes(Method method, Class<?> type) {
    return IntStream.range(0, method.getParameterCount())
        .mapToObj(index -> ResolvableType.forMethodParameter(method, index, type))
        .map(each -> each + describe(each.toClass()))
        .collect(Collectors.joining(",", "(", ")"));
  }

  /** An expression such as {@code #book.id} depends on the getters of a class. */
  private static String describe(Class<?> type) {
    return type.getClassLoader() == null || type.getName().startsWith("java.")
        ? ""
        : Stream.of(type.getMethods())
            .filter(
                each -> each.getParameterCount() == 0 && !Modifier.isStatic(each.getModifiers()))
            .map(each -> each.getGenericReturnType().getTypeName() + " " + each.getName())
            .sorted()
            .collect(Collectors.joining(",", "{", "}"));
  }

  /** A class of its own, because it needs an optional library. */
  private static final class OfJCache {

    static List<Use> usesIn(Class<?> type, ListableBeanFactory beans) {
      List<Use> uses = new ArrayList<>();
      for (JCacheOperationSource source :
          beans.getBeansOfType(JCacheOperationSource.class).values()) {
        for (Method method : ReflectionUtils.getAllDeclaredMethods(type)) {
          JCacheOperation<?> operation = source.getCacheOperation(method, type);
          if (operation != null) {
            uses.add(new Use(operation.getCacheNames(), parameterTypes(method, type), false));
          }
        }
      }
      return uses;
    }
  }
}
