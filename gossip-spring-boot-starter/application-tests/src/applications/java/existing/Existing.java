package existing;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** An application that was written without Spring Cloud, and has an encryptor of its own. */
@SpringBootApplication
public class Existing {

  public static void main(String[] args) {
    SpringApplication.run(Existing.class, args).close();
  }

  @Bean
  TextEncryptor tokens() {
    return Encryptors.noOpText();
  }

  @Bean
  ApplicationRunner report(TextEncryptor textEncryptor, @Value("${pin:}") String pin) {
    return arguments -> {
      System.out.println("pin: " + pin);
      System.out.println("encrypted: " + textEncryptor.encrypt("apple"));
    };
  }
}
