package io.gossip.internal.io;

import io.netty.util.internal.PlatformDependent;
import java.net.URL;
import org.slf4j.LoggerFactory;

/**
 * Keeps a Netty inside a WAR from registering with the JVM's Flight Recorder. That listener cannot
 * be removed, so all classes of each deployment would stay until the container runs out of memory.
 */
public final class NettyInWar {

  private static final String SWITCH = "io.netty.jfr.enabled";

  private static boolean isPrepared;

  private NettyInWar() {}

  /** Must come before the first use of Netty, which reads its switch only once. */
  public static synchronized void prepare() {
    if (!isPrepared && System.getProperty(SWITCH) == null && isInWar()) {
      System.setProperty(SWITCH, "false");
      try {
        Class.forName(
            PlatformDependent.class.getName(), true, PlatformDependent.class.getClassLoader());
      } catch (ClassNotFoundException e) {
        LoggerFactory.getLogger(NettyInWar.class).debug("Netty is initialized later", e);
      } finally {
        System.clearProperty(SWITCH);
      }
    }
    isPrepared = true;
  }

  private static boolean isInWar() {
    URL file = PlatformDependent.class.getResource("PlatformDependent.class");
    return file != null && file.toString().contains("/WEB-INF/lib/");
  }
}
