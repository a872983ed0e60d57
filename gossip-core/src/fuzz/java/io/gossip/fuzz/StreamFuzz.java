package io.gossip.fuzz;

import io.gossip.crypto.FrameCipher;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.internal.run.EmbeddedShell;
import io.gossip.netty.Encryption;
import io.gossip.netty.ShellStartException;
import io.gossip.netty.Tls;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Sends any bytes on a stream to a node, through all handlers to the state machine: in plain text,
 * sealed, and with TLS. No exception may be thrown, and the members of the view must not change. If
 * the node requires keys or certificates, no frame may reach the state machine.
 *
 * <p>The first byte of an input selects the kind of node, and the second byte the length of the
 * pieces in which the rest is sent.
 */
public final class StreamFuzz {

  private static final Keyring RING = Keyring.of(Key.random(new SplittableRandom(1)));
  private static final int INPUTS_PER_NODE = 1_000;

  /** The protection of the node, and the bytes with which the other end begins. */
  private enum Kind {
    PLAIN,
    PLAIN_WITH_GOOD_HEADERS,
    SEALED,
    SEALED_AFTER_A_GOOD_HANDSHAKE,
    SEALED_OR_PLAIN,
    TLS,
    TLS_OR_PLAIN;

    boolean acceptsPlaintext() {
      return switch (this) {
        case PLAIN, PLAIN_WITH_GOOD_HEADERS, SEALED_OR_PLAIN, TLS_OR_PLAIN -> true;
        case SEALED, SEALED_AFTER_A_GOOD_HANDSHAKE, TLS -> false;
      };
    }

    /** Creates and starts a node of this kind. */
    EmbeddedShell startNode() {
      try {
        return switch (this) {
          case PLAIN, PLAIN_WITH_GOOD_HEADERS -> new EmbeddedShell(Packets.CLUSTER, null, null);
          case SEALED, SEALED_AFTER_A_GOOD_HANDSHAKE ->
              new EmbeddedShell(Packets.CLUSTER, Encryption.with(RING), null);
          case SEALED_OR_PLAIN ->
              new EmbeddedShell(Packets.CLUSTER, new Encryption(RING, false, true), null);
          case TLS -> new EmbeddedShell(Packets.CLUSTER, null, Tls.with(Certificates.CONTEXT));
          case TLS_OR_PLAIN ->
              new EmbeddedShell(
                  Packets.CLUSTER,
                  null,
                  new Tls(Certificates.CONTEXT, true, false, true, List.of(), false));
        };
      } catch (ShellStartException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private static final Map<Kind, EmbeddedShell> NODES = new EnumMap<>(Kind.class);
  private static int inputs;

  private StreamFuzz() {}

  /**
   * The method that Jazzer calls first. It starts the nodes, so that their start time does not
   * count for an input.
   */
  public static void fuzzerInitialize() {
    for (Kind kind : Kind.values()) {
      NODES.put(kind, kind.startNode());
    }
  }

  /** The method that Jazzer calls with each input. */
  public static void fuzzerTestOneInput(byte[] input) {
    Choices choices = new Choices(input);
    Kind kind = choices.of(Kind.values());
    int pieceLength = 1 + choices.next() * 4;
    if (++inputs % INPUTS_PER_NODE == 0) {
      NODES.clear(); // state left by unknown senders expires too slowly here
    }
    EmbeddedShell node = NODES.computeIfAbsent(kind, Kind::startNode);
    long frames = node.framesReceived();
    EmbeddedShell.Stream stream = node.open();
    if (kind == Kind.SEALED_AFTER_A_GOOD_HANDSHAKE) {
      completeHandshake(stream);
    }
    boolean headers = kind == Kind.PLAIN_WITH_GOOD_HEADERS;
    stream.send(headers ? frames(choices) : choices.rest(), pieceLength);
    stream.close();
    FuzzFailure.unless(
        node.caughtExceptions() == 0, "the state machine has thrown an exception; see the log");
    FuzzFailure.unless(node.isUnchanged(), "an unknown sender has changed the view");
    FuzzFailure.unless(
        kind.acceptsPlaintext() || node.framesReceived() == frames,
        "an unknown sender was accepted: " + kind);
  }

  /** Returns frames with packets that have valid headers. */
  private static byte[] frames(Choices choices) {
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    while (!choices.isEmpty()) {
      frames.writeBytes(framed(Packets.around(choices.block(), 0, choices.next(), 0)));
    }
    return frames.toByteArray();
  }

  private static byte[] framed(byte[] bytes) {
    return ByteBuffer.allocate(Integer.BYTES + bytes.length)
        .putInt(bytes.length)
        .put(bytes)
        .array();
  }

  private static void completeHandshake(EmbeddedShell.Stream stream) {
    FrameCipher cipher = FrameCipher.initiator(RING, Packets.CLUSTER, new SplittableRandom(3));
    stream.send(framed(Packets.bytes(cipher.start())), Integer.MAX_VALUE);
    byte[] answer = stream.received();
    boolean open =
        answer.length > Integer.BYTES
            && cipher.handshake(
                    ByteBuffer.wrap(Arrays.copyOfRange(answer, Integer.BYTES, answer.length)))
                != null;
    FuzzFailure.unless(open, "a valid handshake was refused");
  }

  /** The certificates, which are created on first use. */
  private static final class Certificates {

    static final SSLContext CONTEXT = context();

    private static SSLContext context() {
      try {
        X509Bundle bundle =
            new CertificateBuilder()
                .ecp256()
                .subject("CN=fuzz")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", bundle.getCertificate());
        TrustManagerFactory trust =
            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(bundle.toKeyManagerFactory().getKeyManagers(), trust.getTrustManagers(), null);
        return context;
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
