package io.gossip.spring.properties;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.support.SystemEnvironmentPropertySourceEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Keeps the variables that Kubernetes sets for a Service such as {@code gossip-dns} from being read
 * as properties of the starter. Placeholders still find them.
 */
final class ServiceLinks implements EnvironmentPostProcessor, Ordered {

  private static final String SYSTEM = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
  private static final String HOST = "_SERVICE_HOST";
  private static final Pattern URL = Pattern.compile("(tcp|udp|sctp)://.*");
  private static final String OTHER_VARIABLES =
      "_(SERVICE_(HOST|PORT.*)|PORT_[0-9]+_(TCP|UDP|SCTP).*)";

  /** Has no list of names, so that no variable becomes an entry of a map or a list. */
  private static final class Links extends PropertySource<Map<String, Object>> {

    Links(Map<String, Object> variables) {
      super("gossip: links to Kubernetes Services", variables);
    }

    @Override
    public @Nullable Object getProperty(String name) {
      Object exact = source.get(name);
      Object value = source.get(name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_'));
      return exact != null || isUrl(value) ? exact : value;
    }
  }

  @Override
  public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication any) {
    if (!(environment.getPropertySources().get(SYSTEM)
        instanceof SystemEnvironmentPropertySource system)) {
      return;
    }
    Map<String, Object> links = linksIn(system.getSource());
    if (!links.isEmpty()) {
      Map<String, Object> others = new HashMap<>(system.getSource());
      others.keySet().removeAll(links.keySet());
      environment
          .getPropertySources()
          .replace(SYSTEM, new SystemEnvironmentPropertySource(SYSTEM, others));
      environment.getPropertySources().addAfter(SYSTEM, new Links(links));
    }
  }

  private static Map<String, Object> linksIn(Map<String, Object> variables) {
    Map<String, Object> links = new HashMap<>();
    List<String> ours =
        variables.keySet().stream().filter(name -> name.startsWith("GOSSIP_")).toList();
    for (String name : ours) {
      if (name.endsWith("_PORT") && isUrl(variables.get(name))) {
        links.put(name, variables.get(name));
      } else if (name.endsWith(HOST)) {
        String service = Pattern.quote(name.substring(0, name.length() - HOST.length()));
        ours.stream()
            .filter(each -> each.matches(service + OTHER_VARIABLES))
            .forEach(each -> links.put(each, variables.get(each)));
      }
    }
    return links;
  }

  private static boolean isUrl(@Nullable Object value) {
    return value instanceof String text && URL.matcher(text).matches();
  }

  /** Comes before Spring Boot gives the variables their origin. */
  @Override
  public int getOrder() {
    return SystemEnvironmentPropertySourceEnvironmentPostProcessor.DEFAULT_ORDER - 1;
  }
}
