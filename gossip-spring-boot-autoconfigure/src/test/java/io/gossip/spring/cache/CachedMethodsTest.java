package io.gossip.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.Cacheable;

class CachedMethodsTest {

  abstract static class Crud<I> {
    @Cacheable("books")
    public String find(I id) {
      return "book " + id;
    }
  }

  static class ByInteger extends Crud<Integer> {}

  static class ByLong extends Crud<Long> {}

  static class Worker {
    @Cacheable("books")
    public String load(Long number) {
      return "book " + number;
    }
  }

  @Test
  void keysDifferIfABaseClassGetsAnotherTypeArgument() {
    assertThat(keyForms(ByInteger.class)).isNotEqualTo(keyForms(ByLong.class));
  }

  @Test
  void aFurtherMethodWithTheSameKeysChangesNothing() {
    assertThat(keyForms(ByLong.class, Worker.class)).isEqualTo(keyForms(ByLong.class)).hasSize(1);
  }

  private static List<String> keyForms(Class<?>... types) {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerSingleton("operations", new AnnotationCacheOperationSource());
    for (Class<?> type : types) {
      beans.registerBeanDefinition(type.getName(), new RootBeanDefinition(type));
    }
    return CachedMethods.in(beans)
        .keyFormsOf("books", new CacheManagers(List.of("books")).caches());
  }
}
