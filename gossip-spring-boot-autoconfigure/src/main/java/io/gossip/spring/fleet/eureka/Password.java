package io.gossip.spring.fleet.eureka;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;

/** Checks the name and password that a client sends as Basic authentication. */
final class Password {

  private static final String SCHEME = "Basic ";
  private static final int MIN_LENGTH = 8;
  private static final Logger log = LoggerFactory.getLogger(Password.class);

  private final List<byte[]> accepted = new ArrayList<>();

  private Password(String credential) {
    // Spring's clients send Latin-1, and most others UTF-8.
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
      if (charset.newEncoder().canEncode(credential)) {
        accepted.add(Base64.getEncoder().encode(credential.getBytes(charset)));
      }
    }
  }

  /** Returns {@code null} if neither a name nor a password is set. */
  static @Nullable Password of(GossipEurekaProperties properties, boolean isOnLoopback) {
    if (!StringUtils.hasText(properties.username())
        && !StringUtils.hasText(properties.password())) {
      return null;
    }
    String name = required("username", properties.username());
    String password = required("password", properties.password());
    if (!isOnLoopback && password.length() < MIN_LENGTH) {
      throw new InvalidGossipPropertyException(
          "gossip.eureka.password",
          "******",
          "must have at least "
              + MIN_LENGTH
              + " characters outside loopback ('openssl rand -hex 16' makes one)");
    }
    return new Password(name + ":" + password);
  }

  private static String required(String name, @Nullable String value) {
    if (value == null || value.isBlank()) {
      throw new InvalidGossipPropertyException(
          "gossip.eureka." + name,
          "",
          "must be set too, because clients send both a name and a password");
    }
    if (value.matches("\\$\\{[\\w.-]+}")) { // it would be a password that everyone can read
      throw new InvalidGossipPropertyException(
          "gossip.eureka." + name, value, "must not refer to a variable that is not set");
    }
    if (value.contains(":")) {
      log.warn(
          "gossip.eureka.{} has a colon, which Spring's Eureka clients cannot take from their URL. Choose one without it",
          name);
    }
    return value;
  }

  boolean isIn(@Nullable String authorization) {
    if (authorization == null || !StringUtils.startsWithIgnoreCase(authorization, SCHEME)) {
      return false;
    }
    byte[] sent = authorization.substring(SCHEME.length()).strip().getBytes(StandardCharsets.UTF_8);
    return accepted.stream().anyMatch(each -> MessageDigest.isEqual(sent, each));
  }
}
