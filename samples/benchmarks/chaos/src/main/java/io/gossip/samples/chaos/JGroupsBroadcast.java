package io.gossip.samples.chaos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.crypto.spec.SecretKeySpec;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.conf.ConfiguratorFactory;
import org.jgroups.conf.ProtocolStackConfigurator;
import org.jgroups.protocols.SYM_ENCRYPT;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.stack.ProtocolStack;

/** Channels of JGroups with its {@code tcp.xml}, on loopback and without diagnostics. */
final class JGroupsBroadcast implements Broadcast {

  private final List<JChannel> channels = new ArrayList<>();

  JGroupsBroadcast(boolean withKeys, List<Consumer<byte[]>> listeners) throws Exception {
    List<Integer> ports = FreePorts.find(MEMBERS);
    for (Consumer<byte[]> listener : listeners) {
      JChannel channel = new JChannel(stack(ports.get(channels.size()), ports.get(0)));
      if (withKeys) {
        encrypt(channel.getProtocolStack());
      }
      channel.name("member-" + channels.size());
      channel.setReceiver(
          new Receiver() {
            @Override
            public void receive(Message message) {
              // A copy, like the payload that a gossip node hands out.
              int offset = message.getOffset();
              listener.accept(
                  Arrays.copyOfRange(message.getArray(), offset, offset + message.getLength()));
            }
          });
      channels.add(channel.connect("chaos"));
    }
    Wait.until(
        "all channels have joined",
        () -> channels.stream().allMatch(channel -> channel.getView().size() == MEMBERS));
  }

  /** Adds {@code SYM_ENCRYPT} with its default cipher, where the manual of JGroups places it. */
  private static void encrypt(ProtocolStack stack) throws Exception {
    SYM_ENCRYPT encryption = new SYM_ENCRYPT();
    encryption.setSecretKey(new SecretKeySpec(new byte[32], "AES"));
    stack.insertProtocol(encryption, ProtocolStack.Position.BELOW, NAKACK2.class);
    encryption.init();
  }

  private static ProtocolStackConfigurator stack(int port, int seedPort) throws Exception {
    // With a range of ports, JGroups would also connect to ports of other programs.
    Map<String, Map<String, String>> changes =
        Map.of(
            "TCP",
                Map.of(
                    "bind_addr",
                    "127.0.0.1",
                    "bind_port",
                    "" + port,
                    "port_range",
                    "0",
                    "diag.enabled",
                    "false"),
            "TCPPING", Map.of("initial_hosts", "127.0.0.1[" + seedPort + "]", "port_range", "0"),
            "FD_SOCK2", Map.of("bind_addr", "127.0.0.1", "port_range", "0"),
            "pbcast.GMS", Map.of("print_local_addr", "false"));
    ProtocolStackConfigurator stack = ConfiguratorFactory.getStackConfigurator("tcp.xml");
    changes.forEach((name, properties) ->
        stack.getProtocolStack().stream()
            .filter(protocol -> protocol.getProtocolName().equals(name))
            .findFirst()
            .orElseThrow()
            .getProperties()
            .putAll(properties));
    return stack;
  }

  @Override
  public boolean publish(byte[] payload) {
    try {
      channels.get(0).send(new BytesMessage(null, payload));
      return true;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    for (int index = channels.size() - 1; index >= 0; index--) { // the coordinator leaves last
      channels.get(index).close();
    }
  }
}
