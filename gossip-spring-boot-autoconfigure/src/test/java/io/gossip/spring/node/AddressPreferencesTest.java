package io.gossip.spring.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.netty.AddressPreference;
import io.gossip.spring.GossipProperties;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

class AddressPreferencesTest {

  private final MockEnvironment environment = new MockEnvironment();

  @Test
  void settingsForOtherRegistriesAreUsedToo() {
    environment.setProperty("spring.cloud.inetutils.preferred-networks", "192.168,10.0");
    environment.setProperty("spring.cloud.inetutils.ignored-interfaces[0]", "eth1.*");
    AddressPreference preference = preference();
    assertThat(preference.preferredNetworks()).containsExactly("192.168", "10.0");
    assertThat(preference.ignoredInterfaces()).contains("docker.*", "eth1.*");
  }

  @Test
  void ownNetworksWinOverThoseForOtherRegistries() {
    environment.setProperty("spring.cloud.inetutils.preferred-networks", "192.168");
    environment.setProperty("gossip.advertise.preferred-networks", "10.0.0.0/8");
    assertThat(preference().preferredNetworks()).containsExactly("10.0.0.0/8");
  }

  @Test
  void siteLocalInterfacesArePrivateNetworks() {
    environment.setProperty("spring.cloud.inetutils.useOnlySiteLocalInterfaces", "true");
    assertThat(preference().preferredNetworks())
        .containsExactly("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16");
  }

  @Test
  void anInvalidValueIsRefusedWithTheNameOfItsProperty() {
    for (String property :
        new String[] {
          "spring.cloud.inetutils.ignored-interfaces",
          "spring.cloud.inetutils.preferred-networks",
          "gossip.advertise.ignored-interfaces",
          "gossip.advertise.preferred-networks"
        }) {
      MockEnvironment malformed = new MockEnvironment().withProperty(property, "eth(");
      assertThatThrownBy(() -> preference(malformed))
          .hasMessageContaining(property)
          .hasMessageContaining("eth(");
    }
  }

  private AddressPreference preference() {
    return preference(environment);
  }

  private static AddressPreference preference(MockEnvironment environment) {
    GossipProperties.Advertise advertise =
        Binder.get(environment).bindOrCreate("gossip.advertise", GossipProperties.Advertise.class);
    return AddressPreferences.of(advertise, environment);
  }
}
