package io.gossip.netty;

import io.netty.buffer.ByteBufHolder;
import io.netty.channel.ChannelId;
import io.netty.channel.IoHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.util.ReferenceCounted;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the parts of Netty that are older than the sockets of a node need. */
public final class NettyVersion {

  /** The oldest line that a node runs on. */
  public static final String NEEDED = "Netty 4.2";

  private NettyVersion() {}

  /** Names the jars that are too old, with their versions; {@code null} if there are none. */
  public static @Nullable String outdated() {
    // Netty's own Version.identify() would also report the copies inside other libraries.
    List<String> jars = new ArrayList<>();
    addIfOutdated(jars, "netty-common", ReferenceCounted.class);
    addIfOutdated(jars, "netty-buffer", ByteBufHolder.class);
    addIfOutdated(jars, "netty-transport", ChannelId.class);
    addIfOutdated(jars, "netty-handler", ClientAuth.class);
    if (!jars.isEmpty()) {
      return String.join(", ", jars);
    }
    return hasIoHandler() ? null : "an older one";
  }

  private static void addIfOutdated(List<String> jars, String jar, Class<?> ofJar) {
    String title = ofJar.getPackage().getImplementationTitle();
    String version = ofJar.getPackage().getImplementationVersion();
    // In a jar that is merged from many, the manifest describes the application.
    if (title != null
        && title.startsWith("Netty/")
        && version != null
        && version.matches("4\\.[01]\\..*")) {
      jars.add(jar + " " + version);
    }
  }

  /** Returns whether an interface exists that came with Netty 4.2. */
  private static boolean hasIoHandler() {
    try {
      return IoHandler.class.isInterface();
    } catch (NoClassDefFoundError e) {
      return false;
    }
  }
}
