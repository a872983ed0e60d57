package fleet.mvcgateway;

import fleet.Audit;
import fleet.gateway.Gateway;
import java.io.IOException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.restclient.RestClientCustomizer;
import org.springframework.context.annotation.Bean;

/** The gateway for Web MVC, whose client can have an interceptor. */
public class MvcGateway {

  public static void main(String[] args) throws IOException {
    System.setProperty("spring.main.sources", MvcGateway.class.getName());
    Gateway.main(args);
  }

  @Bean
  @ConditionalOnBooleanProperty("load.audit")
  RestClientCustomizer audited() {
    return builder -> builder.requestInterceptor(Audit.interceptor());
  }
}
