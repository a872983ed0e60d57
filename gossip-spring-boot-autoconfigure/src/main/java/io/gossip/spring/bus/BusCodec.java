package io.gossip.spring.bus;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes and reads events in the JSON of the bus. Thread-safe.
 *
 * <p>The converter of the bus is not used: under Jackson 3 it calls the public constructor of an
 * event with a source of {@code null}, which fails. Nor is the mapper of the application used,
 * because services with different {@code spring.jackson.*} must understand each other.
 */
public final class BusCodec {

  /** Without the ack, which loads a class by a name in its JSON. */
  static final List<Class<?>> BUILT_IN =
      List.of(
          RefreshRemoteApplicationEvent.class,
          EnvironmentChangeRemoteApplicationEvent.class,
          ShutdownRemoteApplicationEvent.class);

  /** The bean in whose definition {@code @RemoteApplicationEventScan} keeps its packages. */
  private static final String CONVERTER = "busJsonConverter";

  private final SingletonSupplier<JsonMapper> mapper;

  /** Creates a codec that looks for event classes and Jackson modules at its first use. */
  public BusCodec(ConfigurableListableBeanFactory beans) {
    this.mapper = SingletonSupplier.of(() -> mapper(beans));
  }

  byte[] write(RemoteApplicationEvent event) {
    return mapper.obtain().writeValueAsBytes(event);
  }

  /**
   * Returns the event, or throws an exception of Jackson or an {@link IllegalArgumentException}.
   */
  RemoteApplicationEvent read(byte[] json) {
    RemoteApplicationEvent event = mapper.obtain().readValue(json, RemoteApplicationEvent.class);
    if (event == null || event.getOriginService() == null) {
      throw new IllegalArgumentException("the event has no originService");
    }
    return event;
  }

  private static JsonMapper mapper(ConfigurableListableBeanFactory beans) {
    return JsonMapper.builder()
        .annotationIntrospector(new EmptyConstructorFirst())
        .findAndAddModules()
        .addModules(beans.getBeanProvider(JacksonModule.class).orderedStream().toList())
        .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
        .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
        .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
        .registerSubtypes(BUILT_IN)
        .registerSubtypes(scan(beans))
        .build();
  }

  private static List<Class<?>> scan(ConfigurableListableBeanFactory beans) {
    List<Class<?>> types = new ArrayList<>();
    if (beans.containsBeanDefinition(CONVERTER)
        && beans.getBeanDefinition(CONVERTER).getPropertyValues().get("packagesToScan")
            instanceof String[] packages) {
      ClassLoader loader = beans.getBeanClassLoader();
      var scanner = new ClassPathScanningCandidateComponentProvider(false);
      scanner.setResourceLoader(new DefaultResourceLoader(loader));
      scanner.addIncludeFilter(new AssignableTypeFilter(RemoteApplicationEvent.class));
      for (String name : packages) {
        for (BeanDefinition found : scanner.findCandidateComponents(name)) {
          types.add(
              ClassUtils.resolveClassName(
                  Objects.requireNonNull(found.getBeanClassName()), loader));
        }
      }
    }
    types.removeIf(AckRemoteApplicationEvent.class::isAssignableFrom);
    return types;
  }

  /** Hides the other constructors of an event that has one without parameters. */
  private static final class EmptyConstructorFirst extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public JsonCreator.@Nullable Mode findCreatorAnnotation(
        MapperConfig<?> config, Annotated member) {
      JsonCreator.Mode declared = super.findCreatorAnnotation(config, member);
      boolean hidden =
          declared == null
              && member instanceof AnnotatedConstructor constructor
              && constructor.getParameterCount() > 0
              && RemoteApplicationEvent.class.isAssignableFrom(constructor.getDeclaringClass())
              && Arrays.stream(constructor.getDeclaringClass().getDeclaredConstructors())
                  .anyMatch(other -> other.getParameterCount() == 0);
      return hidden ? JsonCreator.Mode.DISABLED : declared;
    }
  }
}
