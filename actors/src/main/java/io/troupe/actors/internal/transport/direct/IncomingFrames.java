package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.format.WireFormatException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.channel.ChannelHandlerContext;
import troupe.shaded.io.netty.channel.SimpleChannelInboundHandler;
import troupe.shaded.io.netty.handler.ssl.SslHandler;
import troupe.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;

/** Reads what one connection brings: a token of this node, and then messages. */
@SuppressWarnings("FutureReturnValueIgnored") // closing does not fail, and nobody waits for it
final class IncomingFrames extends SimpleChannelInboundHandler<ByteBuf> {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingFrames.class);

  /** A connection that has not sent the token by then is closed. */
  private static final int TOKEN_TIMEOUT_SECONDS = 5;

  /** A token with this bit flipped asks for an answer. */
  static final long WANTS_ANSWER = 1L << 62;

  private final Map<Long, Consumer<byte[]>> receivers;
  private final long bulkToken;
  private final Consumer<Runnable> onBulk;
  private final Predicate<SSLSession> isTrusted;

  /** Null until the token has come. */
  private @Nullable Consumer<byte[]> messages;

  /**
   * @param receivers of messages, by token; may throw {@link WireFormatException}
   * @param onBulk takes over a connection that has sent {@code bulkToken}, and then runs its
   *     argument, which answers
   * @param isTrusted asked once TLS is agreed
   */
  IncomingFrames(
      Map<Long, Consumer<byte[]>> receivers,
      long bulkToken,
      Consumer<Runnable> onBulk,
      Predicate<SSLSession> isTrusted) {
    this.bulkToken = bulkToken;
    this.onBulk = onBulk;
    this.receivers = receivers;
    this.isTrusted = isTrusted;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    context
        .executor()
        .schedule(
            () -> {
              if (messages == null) {
                context.close();
              }
            },
            TOKEN_TIMEOUT_SECONDS,
            TimeUnit.SECONDS);
    context.fireChannelActive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake
        && handshake.isSuccess()
        && !isTrusted.test(context.pipeline().get(SslHandler.class).engine().getSession())) {
      LOG.warn(
          "the connection from {} is closed: its TLS certificate failed verification",
          context.channel().remoteAddress());
      context.close();
    }
    context.fireUserEventTriggered(event);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    if (messages != null) {
      byte[] bytes = new byte[frame.readableBytes()];
      frame.readBytes(bytes);
      try {
        messages.accept(bytes);
      } catch (WireFormatException unreadable) {
        LOG.error(
            "a message from {} cannot be read, and is dropped",
            context.channel().remoteAddress(),
            unreadable);
      }
    } else if (frame.readableBytes() == Long.BYTES
        && receivers.containsKey(frame.getLong(frame.readerIndex()))) {
      messages = receivers.get(frame.readLong());
    } else if (frame.readableBytes() == Long.BYTES
        && receivers.containsKey(frame.getLong(frame.readerIndex()) ^ WANTS_ANSWER)) {
      long token = frame.readLong();
      messages = receivers.get(token ^ WANTS_ANSWER);
      answer(context, token);
    } else if (frame.readableBytes() == Long.BYTES
        && frame.readLong() == (bulkToken ^ WANTS_ANSWER)) {
      messages = tooEarly -> context.close();
      onBulk.accept(() -> answer(context, bulkToken ^ WANTS_ANSWER));
    } else {
      LOG.debug(
          "the connection from {} is closed: it did not send this node's token",
          context.channel().remoteAddress());
      context.close();
    }
  }

  private static void answer(ChannelHandlerContext context, long token) {
    context.writeAndFlush(context.alloc().ioBuffer(Long.BYTES).writeLong(answerTo(token)));
  }

  /** Returns the answer to a token, which neither a proxy's error nor an echo can be. */
  static long answerTo(long token) {
    return ~token;
  }

  /** Connections end like this whenever a node does. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("the connection from {} ends", context.channel().remoteAddress(), cause);
    context.close();
  }
}
