package io.gossip.spring.otherregistry.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

class RegistryScanTest {

  private final DiscoveryClient client = mock(DiscoveryClient.class);
  private final RegistryScan scan = new RegistryScan(client, "shop");

  @Test
  void membersOfTheOwnClusterAreFoundBesideAServiceThatCannotBeRead() {
    when(client.getServices()).thenReturn(List.of("broken", "books"));
    when(client.getInstances("broken")).thenThrow(IllegalStateException.class);
    when(client.getInstances("books"))
        .thenReturn(List.of(member("other", "1"), member("shop", "2")));
    assertThat(scan.entries(0)).containsExactly("2");
    assertThat(scan.entries(1)).containsExactly("2");
  }

  @Test
  void serviceWithoutMembersIsReadTwiceAMinute() {
    when(client.getServices()).thenReturn(List.of("old"));
    for (int second = 0; second < 60; second++) {
      assertThat(scan.entries(TimeUnit.SECONDS.toNanos(second))).isEmpty();
    }
    verify(client, times(2)).getInstances("old");
  }

  private static ServiceInstance member(String cluster, String entry) {
    return new DefaultServiceInstance(
        entry, "books", "host", 80, false, Map.of("gossip-cluster", cluster, "gossip-seed", entry));
  }
}
