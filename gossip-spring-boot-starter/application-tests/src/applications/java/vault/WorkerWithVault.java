package vault;

import common.Calls;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.PropertySource;

/** A worker with a property source that only answers by name, as a store for secrets does. */
@SpringBootApplication
public class WorkerWithVault {

  public static void main(String[] args) {
    SpringApplication application = new SpringApplication(WorkerWithVault.class);
    application.addInitializers(
        context -> context.getEnvironment().getPropertySources().addLast(new Vault()));
    application.run(args).close();
  }

  @Bean
  ApplicationRunner call(DiscoveryClient discovery) {
    return arguments -> Calls.printName(discovery.getInstances("partner").get(0).getUri());
  }

  private static final class Vault extends PropertySource<Object> {

    Vault() {
      super("vault");
    }

    @Override
    public Object getProperty(String name) {
      return name.equals("secret") ? "value" : null;
    }
  }
}
