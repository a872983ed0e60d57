package io.gossip.spring.settings.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.validation.Errors;
import org.springframework.validation.SmartValidator;

class SingleValuesTest {

  private static final class PositiveLimit implements SmartValidator {
    @Override
    public boolean supports(Class<?> type) {
      return true;
    }

    @Override
    public void validate(Object target, Errors errors) {}

    @Override
    public void validate(Object target, Errors errors, Object... hints) {}

    @Override
    public void validateValue(
        Class<?> type,
        @Nullable String field,
        @Nullable Object value,
        Errors errors,
        Object... hints) {
      if ("limit".equals(field) && value instanceof Integer limit && limit < 1) {
        errors.reject("Min");
      }
    }
  }

  static class Shop {
    private int limit;

    public int getLimit() {
      return limit;
    }

    public void setLimit(int limit) {
      this.limit = limit;
    }
  }

  private final Shop shop = new Shop();

  @Test
  void constraintsAreCheckedWithoutCallingASetter() {
    bind("5");

    assertThat(shop.getLimit()).isZero();
    assertThatThrownBy(() -> bind("0")).isInstanceOf(BindException.class);
  }

  private void bind(String limit) {
    new Binder(new MapConfigurationPropertySource(Map.of("shop.limit", limit)))
        .bind(
            "shop",
            Bindable.ofInstance(shop),
            new SingleValues(Shop.class, List.of(new PositiveLimit()), false));
  }
}
