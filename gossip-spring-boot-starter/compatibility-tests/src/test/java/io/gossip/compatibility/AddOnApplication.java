package io.gossip.compatibility;

import io.gossip.spring.message.ClusterMessage;
import io.gossip.spring.message.MessagesMissedEvent;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/** An application that uses all add-ons, and may sign revocations. */
@SpringBootConfiguration
@EnableAutoConfiguration
class AddOnApplication {

  static final String CACHE = "prices";

  @ClusterMessage("greeting")
  record Greeting(String text) {}

  @ClusterMessage("row")
  record Row(String text) {}

  static final AtomicInteger rows = new AtomicInteger();
  static final AtomicBoolean missed = new AtomicBoolean();

  /** Writes the key with which all applications that are started with this folder sign. */
  static void writeAuthority(Path folder) throws Exception {
    X509Bundle authority =
        new CertificateBuilder()
            .algorithm(CertificateBuilder.Algorithm.ed25519)
            .subject("CN=revocation")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    Files.writeString(folder.resolve("authority.crt"), authority.getCertificatePEM());
    Files.writeString(folder.resolve("authority.key"), authority.getPrivateKeyPEM());
  }

  /**
   * Starts the application.
   *
   * @param folder has the key of the authority, and gets the files of the application
   */
  static ConfigurableApplicationContext start(
      WebApplicationType type, String name, String seed, Path folder, Consumer<Object> listener) {
    String bundle = "--spring.ssl.bundle.pem.revocation.";
    return Applications.start(
        AddOnApplication.class,
        type,
        name,
        listener,
        List.of(
            "--gossip.seeds=" + seed,
            "--gossip.cache.names=" + CACHE,
            "--gossip.settings.keys=shop.*",
            "--gossip.settings.file=" + folder.resolve(name + "-settings.json"),
            "--gossip.revocation.authority=revocation",
            "--gossip.revocation.file=" + folder.resolve(name + "-revocations"),
            bundle + "truststore.certificate=" + folder.resolve("authority.crt").toUri(),
            bundle + "keystore.certificate=" + folder.resolve("authority.crt").toUri(),
            bundle + "keystore.private-key=" + folder.resolve("authority.key").toUri(),
            "--management.endpoint.gossiprevocations.access=unrestricted",
            "--management.endpoint.gossipsettings.access=unrestricted"));
  }

  @Bean
  CacheManager cacheManager() {
    return new ConcurrentMapCacheManager(CACHE);
  }

  @EventListener
  void greeted(Greeting greeting) {
    System.out.println("greeted " + greeting.text());
  }

  @EventListener
  void imported(Row row) {
    rows.incrementAndGet();
  }

  @EventListener
  void missed(MessagesMissedEvent event) {
    missed.set(true);
  }
}
