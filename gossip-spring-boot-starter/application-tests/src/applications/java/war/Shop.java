package war;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application that is deployed as a WAR. Its listener waits for a line on the standard input.
 */
@SpringBootApplication
@RestController
public class Shop extends SpringBootServletInitializer {

  @GetMapping("/name")
  String name() {
    return "shop";
  }

  @Bean
  ServletContextListener slowListener() {
    return new ServletContextListener() {
      @Override
      public void contextInitialized(ServletContextEvent event) {
        System.out.println("waits for a listener");
        try {
          System.in.read();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }
}
