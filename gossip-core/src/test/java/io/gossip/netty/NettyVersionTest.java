package io.gossip.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

/** The jars of a real Netty 4.1 are tried in the application tests. */
class NettyVersionTest {

  @Test
  void theNettyOfThisBuildIsAccepted() {
    assertThat(NettyVersion.outdated()).isNull();
  }

  @Test
  void anOldNettyIsNoticedWhereNoManifestTellsItsVersion() throws Exception {
    ClassLoader withoutIoHandler =
        new ClassLoader(getClass().getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals("io.netty.channel.IoHandler") || name.startsWith("io.gossip.")) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    URL[] ours = {NettyVersion.class.getProtectionDomain().getCodeSource().getLocation()};

    try (URLClassLoader loader = new URLClassLoader(ours, withoutIoHandler)) {
      Class<?> check = loader.loadClass(NettyVersion.class.getName());
      assertThat(check.getMethod("outdated").invoke(null)).isEqualTo("an older one");
    }
  }
}
