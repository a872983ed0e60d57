package io.gossip.spring.fleet.eureka;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a response, which many clients can read. A large one is kept compressed, also for
 * clients that want it plain, and in pieces, because a growing array would need thrice its size.
 */
final class Body {

  static final Body EMPTY = of("");

  private static final int MAX_PLAIN_BYTES = 4 << 20;

  private static final int PIECE_BYTES = 8 << 10;

  /** Collects the bytes of a body. */
  static final class Output extends OutputStream {
    private Pieces pieces = new Pieces();
    private @Nullable GZIPOutputStream compressor;
    private int plainBytes;

    Output(boolean compresses) throws IOException {
      compressor = compresses ? new GZIPOutputStream(pieces, PIECE_BYTES) : null;
    }

    @Override
    public void write(int oneByte) throws IOException {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
      plainBytes += count;
      if (compressor == null && plainBytes > MAX_PLAIN_BYTES) {
        InputStream soFar = pieces.open();
        pieces = new Pieces();
        compressor = new GZIPOutputStream(pieces, PIECE_BYTES);
        soFar.transferTo(compressor);
      }
      (compressor == null ? pieces : compressor).write(bytes, from, count);
    }

    @Override
    public void close() throws IOException {
      if (compressor != null) {
        compressor.close();
      }
    }

    /** Returns the body in the form that the client wants, after the close. */
    Body body(boolean isCompressed) {
      return new Body(pieces, plainBytes, compressor != null && !isCompressed);
    }
  }

  /** Bytes that several bodies may share. */
  static final class Pieces extends OutputStream {
    private final List<byte[]> all = new ArrayList<>();
    private int size;

    @Override
    public void write(int oneByte) {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
      all.add(Arrays.copyOfRange(bytes, from, from + count));
      size += count;
    }

    int size() {
      return size;
    }

    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing else
    private InputStream open() {
      Iterator<byte[]> each = all.iterator();
      return new SequenceInputStream(
          new Enumeration<InputStream>() { // lazy, because a list has thousands of pieces
            @Override
            public boolean hasMoreElements() {
              return each.hasNext();
            }

            @Override
            public InputStream nextElement() {
              return new ByteArrayInputStream(each.next());
            }
          });
    }
  }

  final Pieces pieces;
  private final int plainBytes;
  private final boolean inflates;

  private Body(Pieces pieces, int plainBytes, boolean inflates) {
    this.pieces = pieces;
    this.plainBytes = plainBytes;
    this.inflates = inflates;
  }

  static Body of(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Pieces pieces = new Pieces();
    pieces.write(bytes, 0, bytes.length);
    return new Body(pieces, bytes.length, false);
  }

  /** Returns a large body in its other form, which takes no more memory; otherwise null. */
  @Nullable Body inOtherForm() {
    return plainBytes > MAX_PLAIN_BYTES ? new Body(pieces, plainBytes, !inflates) : null;
  }

  /** Returns the number of bytes that the client gets. */
  int length() {
    return inflates ? plainBytes : pieces.size;
  }

  InputStream open() {
    try {
      return inflates ? new GZIPInputStream(pieces.open()) : pieces.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String text() {
    try (InputStream bytes = open()) {
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
