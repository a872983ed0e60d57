package io.gossip.spring.fleet.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostAddressesTest {

  private static final long SECOND = 1_000_000_000;

  private final Map<String, InetAddress> names = new HashMap<>();

  @Test
  void nameIsListedOnceItResolvesAndKeepsItsAddressWhileThatFails() {
    HostAddresses hosts = new HostAddresses(this::resolve, Runnable::run);
    assertThat(hosts.of(List.of("oak"), 0)).isEmpty();
    names.put("oak", NetUtil.LOCALHOST4);
    assertThat(hosts.of(List.of("oak"), SECOND)).containsEntry("oak", NetUtil.LOCALHOST4);
    names.clear();
    assertThat(hosts.of(List.of("oak"), 2 * SECOND)).containsEntry("oak", NetUtil.LOCALHOST4);
    names.put("oak", NetUtil.LOCALHOST6);
    assertThat(hosts.of(List.of("oak"), 3 * SECOND)).containsEntry("oak", NetUtil.LOCALHOST6);
  }

  @Test
  void lookUpThatHangsIsNotRepeatedAndKeepsNoOtherHostOut() {
    List<Runnable> hanging = new ArrayList<>();
    HostAddresses hosts = new HostAddresses(this::resolve, hanging::add);
    for (int i = 0; i < 3; i++) {
      assertThat(hosts.of(List.of("oak", "10.0.0.1"), i * SECOND)).containsOnlyKeys("10.0.0.1");
    }
    assertThat(hanging).hasSize(1);
  }

  private InetAddress resolve(String name) throws UnknownHostException {
    return Optional.ofNullable(names.get(name)).orElseThrow(UnknownHostException::new);
  }
}
