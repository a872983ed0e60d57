package io.gossip.applications;

/**
 * The names that Spring gRPC has with this build's Spring Boot. Before 4.1 it is a project of its
 * own.
 */
final class SpringGrpc {

  private static final boolean IS_OF_BOOT = !Build.SPRING_BOOT.startsWith("4.0.");

  static final String LOOPBACK =
      "--spring.grpc.server." + (IS_OF_BOOT ? "address=" : "host=") + Ports.HOST;

  private SpringGrpc() {}

  /** Returns the starter of a {@code server} or a {@code client}. */
  static String starter(String side) {
    return IS_OF_BOOT
        ? Pom.boot("grpc-" + side)
        : "org.springframework.grpc:spring-grpc-" + side + "-spring-boot-starter:1.0.3";
  }
}
