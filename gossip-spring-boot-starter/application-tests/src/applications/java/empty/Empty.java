package empty;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** An application without code: it is what its class path and its properties make it. */
@SpringBootApplication
public class Empty {

  public static void main(String[] args) {
    SpringApplication.run(Empty.class, args);
  }
}
