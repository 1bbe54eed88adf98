package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.gateway.WireSerializer;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.channel.Channel;
import troupe.shaded.io.netty.channel.ChannelHandlerContext;
import troupe.shaded.io.netty.channel.EventLoopGroup;
import troupe.shaded.io.netty.channel.SimpleChannelInboundHandler;
import troupe.shaded.io.netty.handler.codec.LengthFieldBasedFrameDecoder;

/**
 * Reads the {@link ChunkFrames} of one bulk connection, checks them, and confirms each. It holds
 * one frame at most. Damage ends the connection, as no later length can be trusted.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what failed shows when the channel closes
final class IncomingChunks extends SimpleChannelInboundHandler<ByteBuf> {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingChunks.class);

  /** A sender closes an idle connection itself. This one was forgotten, as in a partition. */
  private static final int ABANDONED_SECONDS = 2 * BulkConnection.IDLE_SECONDS;

  private final WireSerializer serializer;
  private final Consumer<Envelope> receiver;
  private final ByteBuffer head = ByteBuffer.allocate(ChunkFrames.HEAD_BYTES);

  /** Is used again for each frame. */
  private ByteBuffer body = ByteBuffer.allocate(0);

  private boolean isUsed = true;

  private IncomingChunks(WireSerializer serializer, Consumer<Envelope> receiver) {
    this.serializer = serializer;
    this.receiver = receiver;
  }

  /**
   * Moves a connection that has sent its token to one of {@code threads}, and reads it there.
   *
   * @param onReady runs on that thread. The sender sends nothing before it is answered
   */
  static void takeOver(
      Channel channel,
      EventLoopGroup threads,
      WireSerializer serializer,
      Consumer<Envelope> receiver,
      Runnable onReady) {
    IncomingChunks chunks = new IncomingChunks(serializer, receiver);
    channel
        .deregister()
        .addListener(left ->
            threads
                .register(channel)
                .addListener(moved -> {
                  if (moved.isSuccess() && channel.isActive()) {
                    channel
                        .pipeline()
                        .replace(LengthFieldBasedFrameDecoder.class, "chunks", chunks);
                    chunks.closeIfAbandoned(channel);
                    onReady.run();
                  }
                }));
  }

  private void closeIfAbandoned(Channel channel) {
    if (!isUsed) {
      channel.close();
    } else if (channel.isActive()) {
      isUsed = false;
      channel
          .eventLoop()
          .schedule(() -> closeIfAbandoned(channel), ABANDONED_SECONDS, TimeUnit.SECONDS);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    body = ByteBuffer.allocate(0); // the timer keeps this handler
    context.fireChannelInactive();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
    isUsed = true;
    try {
      while (in.isReadable() && context.channel().isActive()) {
        if (head.hasRemaining()) {
          readHead(in);
        } else if (fill(body, in)) {
          receiver.accept(decode());
          context.writeAndFlush(context.alloc().ioBuffer(1).writeByte(ChunkFrames.ARRIVED));
          head.clear();
        }
      }
    } catch (WireFormatException damaged) {
      LOG.warn(
          "the bulk connection from {} is closed, and what it carried is sent again: {}. If this"
              + " repeats, check the network and the memory of both machines",
          context.channel().remoteAddress(),
          damaged.getMessage());
      context.pipeline().firstContext().close();
    }
  }

  private void readHead(ByteBuf in) {
    if (fill(head, in)) {
      int bytes = head.getInt(0);
      if (bytes <= 0 || bytes > ChunkFrames.MAX_BYTES) {
        throw new WireFormatException("a chunk names a length of " + bytes + " bytes");
      }
      body = (bytes > body.capacity() ? ByteBuffer.allocate(bytes) : body).clear().limit(bytes);
    }
  }

  private Envelope decode() {
    if (ChunkFrames.checksumOf(body.flip()) != head.getInt(Integer.BYTES)) {
      throw new WireFormatException("a chunk was altered on its way");
    }
    return (Envelope) serializer.fromBinary(body, "E");
  }

  /** Returns whether {@code into} is full now. */
  private static boolean fill(ByteBuffer into, ByteBuf in) {
    int count = Math.min(into.remaining(), in.readableBytes());
    in.readBytes(into.array(), into.arrayOffset() + into.position(), count);
    return !into.position(into.position() + count).hasRemaining();
  }
}
