package io.gossip.compatibility;

import io.gossip.GossipNode;
import io.gossip.revocation.Revocation;
import io.gossip.spring.message.ClusterMessages;
import io.gossip.spring.number.ClusterNumbers;
import io.gossip.spring.revocation.ClusterRevocations;
import io.gossip.spring.settings.ClusterSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A program that runs an {@link AddOnApplication}, with the jars of either version. It executes the
 * commands that it reads, until its input ends.
 */
final class AddOnProgram {

  private AddOnProgram() {}

  /**
   * The arguments are the name, the folder of the application, and the seed, which may be empty.
   */
  public static void main(String[] args) throws IOException {
    ConfigurableApplicationContext application =
        AddOnApplication.start(
            WebApplicationType.NONE, args[0], args[2], Path.of(args[1]), event -> {});
    System.out.println("started " + Applications.port(application));
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      execute(application, line.split(" ", 3));
    }
    System.exit(0);
  }

  private static void execute(ConfigurableApplicationContext application, String[] words) {
    ClusterSettings settings = application.getBean(ClusterSettings.class);
    ClusterNumbers numbers = application.getBean(ClusterNumbers.class);
    ClusterRevocations revocations = application.getBean(ClusterRevocations.class);
    Cache cache =
        Objects.requireNonNull(
            application.getBean(CacheManager.class).getCache(AddOnApplication.CACHE));
    switch (words[0]) {
      case "greet" ->
          application
              .getBean(ClusterMessages.class)
              .publish(new AddOnApplication.Greeting(words[1]));
      case "import" -> {
        for (int i = 0; i < Integer.parseInt(words[1]); i++) {
          application
              .getBean(ClusterMessages.class)
              .publish(new AddOnApplication.Row("x".repeat(Integer.parseInt(words[2]))));
        }
      }
      case "set" -> settings.set(words[1], words[2]);
      case "remove" -> settings.remove(words[1]);
      case "outcome" ->
          System.out.println("not answered " + settings.outcome(words[1]).notAnswered());
      case "number" -> numbers.set("queue", Double.parseDouble(words[1]));
      case "revoke" ->
          revocations.revoke(Revocation.member(words[1], Instant.now().plus(Duration.ofHours(1))));
      case "lift" -> revocations.lift(Revocation.Kind.MEMBER, words[1]);
      case "fill" -> Stream.of("apple", "pear", "plum").forEach(key -> cache.put(key, 1));
      case "evict" -> cache.evict(words[1]);
      case "report" -> {
        System.out.println(
            "members " + application.getBean(GossipNode.class).members().members().size());
        System.out.println("rows " + AddOnApplication.rows + " missed " + AddOnApplication.missed);
        System.out.println("settings " + settings.values());
        System.out.println("sum " + numbers.of("queue").sum());
        System.out.println(
            "revoked "
                + revocations.list().entries().stream().map(Revocation::subject).sorted().toList());
        System.out.println(
            "cached " + new TreeSet<>(((Map<?, ?>) cache.getNativeCache()).keySet()));
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
  }
}
