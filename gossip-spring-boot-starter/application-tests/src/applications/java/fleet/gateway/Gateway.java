package fleet.gateway;

import fleet.Console;
import fleet.Load;
import java.io.IOException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

/** Either gateway, with routes from its properties, and a browser that calls stock through it. */
@SpringBootApplication
public class Gateway {

  public static void main(String[] args) throws IOException {
    ApplicationContext context = SpringApplication.run(Gateway.class, args);
    Console.serve(context, () -> Load.start(new Browser(), context.getEnvironment()));
  }
}
