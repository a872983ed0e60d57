package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

/** Values are tried on copies, which must neither act nor be stricter than the bean. */
class TrialCopiesTest {

  private static final AtomicInteger JOBS = new AtomicInteger();
  private static final Executor POOL = job -> JOBS.incrementAndGet();

  static class Limited {
    int limit;

    public void setLimit(int limit) {
      this.limit = limit;
    }
  }

  static class StartsInConstructor extends Limited {
    StartsInConstructor() {
      POOL.execute(() -> {});
    }
  }

  static class StartsInSetter extends Limited {
    @Override
    public void setLimit(int limit) {
      super.setLimit(limit);
      POOL.execute(() -> {});
    }
  }

  static class StartsInInit extends Limited implements InitializingBean {
    @Override
    public void afterPropertiesSet() {
      POOL.execute(() -> {});
    }
  }

  static class Published extends Limited implements InitializingBean {
    static @Nullable Published instance;

    Published() {
      publish(this);
    }

    @Override
    public void afterPropertiesSet() {
      publish(this);
    }

    private static void publish(Published bean) {
      instance = bean;
    }
  }

  static class Checked extends Limited implements Validator {
    @Value("${greatest:10}")
    int greatest;

    String name = "";

    public String getName() {
      return name;
    }

    public void setName(String name) {
      this.name = name;
    }

    @Override
    public boolean supports(Class<?> type) {
      return type == Checked.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
      Checked checked = (Checked) target;
      if (checked.name.isEmpty()) {
        errors.rejectValue("name", "Named");
      }
      if (checked.limit > checked.greatest) {
        errors.reject("Max");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {StartsInConstructor.class, StartsInSetter.class, StartsInInit.class})
  void onlyTheBeanItselfStartsAJob(Class<?> type) {
    JOBS.set(0);
    with(() -> BeanUtils.instantiateClass(type, Limited.class))
        .run(context -> {
          set(context, "shop.limit", "5");
          assertThatThrownBy(() -> set(context, "shop.limit", "x")).hasMessageContaining("int");
          assertThat(context.getBean(Limited.class).limit).isEqualTo(5);
          assertThat(JOBS).hasValue(1);
        });
  }

  @Test
  void staticFieldKeepsTheBeanItself() {
    with(Published::new)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").applied()).isOne();
          assertThat(Published.instance).isSameAs(context.getBean(Limited.class));
        });
  }

  @Test
  void validationAllowsForValuesFromCodeAndFromAnnotations() {
    Checked bean = new Checked();
    bean.name = "from code";
    with(() -> bean)
        .run(context -> {
          assertThat(set(context, "shop.limit", "10").applied()).isOne();
          assertThatThrownBy(() -> set(context, "shop.limit", "11")).hasMessageContaining("Max");
          assertThatThrownBy(() -> set(context, "shop.name", "")).hasMessageContaining("Named");
        });
  }

  private static ApplicationContextRunner with(Supplier<Limited> bean) {
    record Beans(Supplier<Limited> bean) {
      @Bean
      @ConfigurationProperties("shop")
      Limited limited() {
        return bean.get();
      }
    }
    return local().withBean(Beans.class, () -> new Beans(bean));
  }
}
