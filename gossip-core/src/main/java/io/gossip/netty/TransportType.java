package io.gossip.netty;

/** The I/O implementations for sockets. */
public enum TransportType {
  /** epoll if it is available and the JVM has {@code --enable-native-access}, otherwise NIO. */
  AUTO,
  /** Java's own selectors. */
  NIO,
  /** Linux epoll; the native library must be on the class path. */
  EPOLL
}
