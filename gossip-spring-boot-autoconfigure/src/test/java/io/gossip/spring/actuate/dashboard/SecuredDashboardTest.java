package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.springframework.security.config.Customizer.withDefaults;

import io.gossip.spring.Cluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.util.ClassUtils;

/**
 * Checks the access to the dashboard in an application with its own rules: every user with a login
 * may read endpoints, but only an operator may read {@code gossip}. The test has its own class
 * path, see the pom.
 */
@Tag("slow")
class SecuredDashboardTest {

  private static final String HOME = "/actuator/gossipdashboard";
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final Cluster cluster = new Cluster();

  @BeforeAll
  static void needsItsClassPath() {
    assumeTrue(
        ClassUtils.isPresent(
            "org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration", null),
        "to run this test by its name, add -Dkept-out=x:x");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void thePageAndItsFilesNeedALoginLikeEveryEndpoint(WebApplicationType type) throws Exception {
    ConfigurableApplicationContext context = start(type);
    for (String path : allPaths()) {
      assertThat(status(context, path, null)).as("without a login, %s", path).isEqualTo(401);
      assertThat(status(context, path, "reader")).as("as a reader, %s", path).isEqualTo(200);
      assertThat(status(context, path, "operator")).as("as an operator, %s", path).isEqualTo(200);
    }
    assertThat(status(context, "/actuator/gossip", null)).isEqualTo(401);
    assertThat(status(context, "/actuator/gossip", "reader")).isEqualTo(403);
    assertThat(status(context, "/actuator/gossip", "operator")).isEqualTo(200);
  }

  private static List<String> allPaths() {
    List<String> paths = new ArrayList<>(List.of(HOME, HOME + "/"));
    Assets.NAMES.forEach(name -> paths.add(HOME + "/" + name));
    return paths;
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void theContentSecurityPolicyOfThePageIsKept(WebApplicationType type) throws Exception {
    ConfigurableApplicationContext context = start(type);
    HttpResponse<InputStream> response = get(context, HOME, "reader");
    response.body().close();
    assertThat(response.headers().allValues("Content-Security-Policy"))
        .containsExactly(Headers.ALL.get("Content-Security-Policy"));
    assertThat(response.headers().allValues("X-Content-Type-Options")).containsOnly("nosniff");
  }

  @Test
  void aUserWithoutAccessToTheEndpointSeesAnExplanationAndNoData() throws Exception {
    ConfigurableApplicationContext context = start(WebApplicationType.SERVLET);
    try (Browser browser = Browser.start()) {
      browser.command("Network.enable", Map.of());
      as(browser, "reader");
      browser.open(Cluster.management(context, HOME));
      browser.sees("#old", "No data. You may not read the endpoint gossip");
      String name = Cluster.node(context).id().value();
      assertThat(browser.shown("body")).doesNotContain(name);

      as(browser, "operator");

      browser.sees(".verdict", name + " reports no problem");
      assertThat(browser.shown("#old")).isEmpty();
    }
  }

  @Test
  void aLinkToAViewOutlastsTheSignInAndAnEndedSessionMakesTheDataOld() throws Exception {
    ConfigurableApplicationContext context =
        cluster.web(FormRules.class, "shop", DashboardEndpointTest.DASHBOARD);
    try (Browser browser = Browser.start()) {
      browser.open(context, "?service=shop");
      browser.click("#username");
      browser.press("reader" + Browser.TAB + "secret" + Browser.ENTER);

      browser.sees("#view", "Instances", "1 of 1");

      browser.command("Network.clearBrowserCookies", Map.of());
      browser.sees("#old", "Old data from", "Reload the page to sign in");
    }
  }

  private static void as(Browser browser, String user) {
    browser.command(
        "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", basic(user))));
  }

  private ConfigurableApplicationContext start(WebApplicationType type) {
    Class<?> rules = type == WebApplicationType.SERVLET ? ServletRules.class : ReactiveRules.class;
    return cluster.start(
        type,
        rules,
        "shop",
        "gossip.dashboard.enabled=true",
        "management.endpoints.web.exposure.include=gossip,gossipevents");
  }

  private static int status(
      ConfigurableApplicationContext context, String path, @Nullable String user)
      throws IOException, InterruptedException {
    HttpResponse<InputStream> response = get(context, path, user);
    response.body().close();
    return response.statusCode();
  }

  private static HttpResponse<InputStream> get(
      ConfigurableApplicationContext context, String path, @Nullable String user)
      throws IOException, InterruptedException {
    URI uri = Cluster.management(context, path);
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(Cluster.PATIENCE);
    if (user != null) {
      request.header("Authorization", basic(user));
    }
    return CLIENT.send(request.build(), BodyHandlers.ofInputStream());
  }

  private static String basic(String user) {
    byte[] both = (user + ":secret").getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(both);
  }

  private static UserDetails[] users() {
    return new UserDetails[] {
      User.withUsername("reader").password("{noop}secret").roles("READER").build(),
      User.withUsername("operator").password("{noop}secret").roles("OPERATOR").build()
    };
  }

  @Configuration(proxyBeanMethods = false)
  static class ServletRules {

    @Bean
    SecurityFilterChain endpoints(HttpSecurity http) {
      return http.securityMatcher(EndpointRequest.toAnyEndpoint())
          .authorizeHttpRequests(requests ->
              requests
                  .requestMatchers(EndpointRequest.to("gossip"))
                  .hasRole("OPERATOR")
                  .anyRequest()
                  .authenticated())
          .httpBasic(withDefaults())
          .build();
    }

    @Bean
    InMemoryUserDetailsManager people() {
      return new InMemoryUserDetailsManager(users());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class FormRules {

    @Bean
    SecurityFilterChain all(HttpSecurity http) {
      return http.authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
          .formLogin(withDefaults())
          .build();
    }

    @Bean
    InMemoryUserDetailsManager people() {
      return new InMemoryUserDetailsManager(users());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class ReactiveRules {

    @Bean
    SecurityWebFilterChain endpoints(ServerHttpSecurity http) {
      return http.securityMatcher(toAnyEndpoint())
          .authorizeExchange(exchanges ->
              exchanges
                  .matchers(
                      org.springframework.boot.security.autoconfigure.actuate.web.reactive
                          .EndpointRequest.to("gossip"))
                  .hasRole("OPERATOR")
                  .anyExchange()
                  .authenticated())
          .httpBasic(withDefaults())
          .build();
    }

    private static org.springframework.boot.security.autoconfigure.actuate.web.reactive
            .EndpointRequest.EndpointServerWebExchangeMatcher
        toAnyEndpoint() {
      return org.springframework.boot.security.autoconfigure.actuate.web.reactive.EndpointRequest
          .toAnyEndpoint();
    }

    @Bean
    MapReactiveUserDetailsService people() {
      return new MapReactiveUserDetailsService(users());
    }
  }
}
