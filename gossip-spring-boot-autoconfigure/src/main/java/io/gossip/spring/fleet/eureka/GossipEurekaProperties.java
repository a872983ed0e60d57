package io.gossip.spring.fleet.eureka;

import io.gossip.spring.GossipProperties;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.eureka.*}.
 *
 * @param port Port at which this member answers Eureka's clients. Without it, there is no such
 *     server.
 * @param host Address at which the server listens. By default, that of the node.
 * @param username Name that clients must send with the password.
 * @param password Password that clients must send. Outside loopback, it or a client certificate is
 *     required, and it must have at least 8 characters.
 * @param openReading Whether clients can read without the password. Secrets in metadata are then
 *     hidden from all clients.
 * @param ssl TLS of the server.
 */
@ConfigurationProperties("gossip.eureka")
public record GossipEurekaProperties(
    @Nullable Integer port,
    @Nullable String host,
    @Nullable String username,
    @Nullable String password,
    @DefaultValue("false") boolean openReading,
    @DefaultValue Ssl ssl) {

  /**
   * The properties {@code gossip.eureka.ssl.*}.
   *
   * @param bundle Name of the SSL bundle with the server's certificate. Without it, there is no
   *     TLS.
   * @param clientAuth Whether clients need a certificate that the bundle's truststore accepts.
   */
  public record Ssl(
      @Nullable String bundle, @DefaultValue("none") GossipProperties.ClientAuth clientAuth) {}

  @Override
  public String toString() {
    return "GossipEurekaProperties[host=" + host + ", port=" + port + "]";
  }
}
