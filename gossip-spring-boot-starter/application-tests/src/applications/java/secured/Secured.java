package secured;

import org.springframework.boot.SpringApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import partner.Partner;

/** The partner with Spring Security, which leaves only the partner's own paths open. */
@Configuration(proxyBeanMethods = false)
public class Secured {

  public static void main(String[] args) {
    SpringApplication.run(new Class<?>[] {Partner.class, Secured.class}, args);
  }

  @Bean
  SecurityFilterChain filters(HttpSecurity http) {
    return http.authorizeHttpRequests(requests ->
            requests
                .requestMatchers("/name", "/instances/*", "/call/*")
                .permitAll()
                .anyRequest()
                .authenticated())
        .httpBasic(Customizer.withDefaults())
        .build();
  }
}
