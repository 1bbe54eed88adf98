package io.troupe.actors.internal.transport.direct;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.channel.ChannelHandlerContext;
import troupe.shaded.io.netty.channel.ChannelPromise;
import troupe.shaded.io.netty.channel.socket.nio.NioSocketChannel;

/**
 * A connection to another node. If nothing waits on it, the sender writes a small frame to the
 * socket itself: that takes less time than to wake Netty's thread. Netty writes the rest, and all
 * that is encrypted. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what failed shows when the channel closes
final class OutgoingChannel extends NioSocketChannel {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingChannel.class);
  private static final int SMALL_BYTES = 16 << 10;

  private final Object lock = new Object();
  private final boolean isEncrypted;

  /** The frames that Netty has not written completely. No other frame may overtake them. */
  private int waitingFrames;

  OutgoingChannel(boolean isEncrypted) {
    this.isEncrypted = isEncrypted;
  }

  /** Returns a frame that has these bytes. */
  ByteBuf frameOf(byte[] bytes) {
    return alloc()
        .ioBuffer(DirectPort.LENGTH_BYTES + bytes.length)
        .writeInt(bytes.length)
        .writeBytes(bytes);
  }

  /** Closes without the last message of TLS, which would wait for a node that does not read. */
  void closeAtOnce() {
    ChannelHandlerContext first = pipeline().firstContext();
    if (first != null) {
      first.close();
    }
  }

  /** Sends a frame behind those that were sent before, and releases it. Does not block. */
  void send(ByteBuf frame) {
    synchronized (lock) {
      if (!isEncrypted && waitingFrames == 0 && frame.readableBytes() <= SMALL_BYTES) {
        writeWhatFits(frame);
      }
      if (frame.isReadable()) {
        waitingFrames++;
        writeBehindOthers(frame);
      } else {
        frame.release();
      }
    }
  }

  /** On its own thread Netty would write at once, before the frames that others have given it. */
  private void writeBehindOthers(ByteBuf frame) {
    ChannelPromise promise = newPromise().addListener(written -> onWritten());
    if (eventLoop().inEventLoop()) {
      eventLoop().execute(() -> writeAndFlush(frame, promise));
    } else {
      writeAndFlush(frame, promise);
    }
  }

  private void writeWhatFits(ByteBuf frame) {
    try {
      frame.readBytes(javaChannel(), frame.readableBytes());
    } catch (IOException broken) {
      LOG.debug("the connection to {} ends", remoteAddress(), broken);
      close();
    }
  }

  private void onWritten() {
    synchronized (lock) {
      waitingFrames--;
    }
  }
}
