package io.gossip.spring.settings;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionFailedException;

/**
 * Binds new values to copies of the {@code @ConfigurationProperties} beans, to find a value of the
 * wrong type before it is set. Once set, it would fail each later refresh.
 */
public final class TrialBinding {

  private final ConfigurableApplicationContext context;

  /** Creates a trial for the beans of this context. */
  public TrialBinding(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /**
   * Returns why a property cannot get a value. The sentence never contains the value.
   *
   * @return {@code null} if each bean can convert it
   */
  public @Nullable String whyRefused(String key, String value) {
    ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
    ApplicationConversionService conversion = new ApplicationConversionService();
    ApplicationConversionService.addBeans(
        conversion, context.getBeanFactory(), ConfigurationPropertiesBinding.VALUE);
    Binder binder =
        new Binder(
            List.of(new MapConfigurationPropertySource(Map.of(key, value))), null, conversion);
    for (ConfigurationPropertiesBean bean : ConfigurationPropertiesBean.getAll(context).values()) {
      ConfigurationPropertyName prefix =
          ConfigurationPropertyName.of(bean.getAnnotation().prefix());
      if (!prefix.isAncestorOf(name) || bean.getAnnotation().ignoreInvalidFields()) {
        continue;
      }
      try {
        binder.bind(prefix, Bindable.of(bean.asBindTarget().getType()));
      } catch (BindException e) {
        if (e.getCause() instanceof UnboundConfigurationPropertiesException) {
          return key
              + " is one element of a list: set the whole list, with commas between the elements";
        }
        // Other failures prove nothing, because the copy lacks all other properties.
        if (e.getCause() instanceof ConversionFailedException failed) {
          return key + " needs a value of type " + failed.getTargetType().getType().getSimpleName();
        }
      }
    }
    return null;
  }
}
