package io.gossip.spring.fleet.eureka;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Gives Netty a body piece by piece. It would otherwise copy a whole list for each client. */
final class BodyInput implements ChunkedInput<ByteBuf> {

  private static final int PIECE_BYTES = 16 << 10;

  private final InputStream bytes;
  private final int length;
  private int read;

  BodyInput(Body body) {
    bytes = body.open();
    length = body.length();
  }

  @Override
  public @Nullable ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
    if (isEndOfInput()) {
      return null;
    }
    byte[] piece = new byte[Math.min(PIECE_BYTES, length - read)];
    bytes.readNBytes(piece, 0, piece.length);
    read += piece.length;
    return Unpooled.wrappedBuffer(piece);
  }

  @Override
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // only Netty could call it
  public @Nullable ByteBuf readChunk(ChannelHandlerContext context) throws IOException {
    return readChunk(context.alloc());
  }

  @Override
  public boolean isEndOfInput() {
    return read == length;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public long progress() {
    return read;
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
