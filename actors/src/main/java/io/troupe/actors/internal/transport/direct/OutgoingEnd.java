package io.troupe.actors.internal.transport.direct;

import java.util.List;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.channel.ChannelHandlerContext;
import troupe.shaded.io.netty.handler.codec.ByteToMessageDecoder;

/**
 * Reads the other node's answer on a connection that was made from here, and keeps why that
 * connection has ended. Belongs to the dialer's thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing does not fail
final class OutgoingEnd extends ByteToMessageDecoder {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingEnd.class);

  private final PeerHost host;
  private Runnable onAnswer = () -> {};
  private long expected;
  private boolean isAnswered;
  private String why = "the connection was closed";

  OutgoingEnd(PeerHost host) {
    this.host = host;
  }

  void expect(long answer, Runnable then) {
    expected = answer;
    onAnswer = then;
  }

  void closeUnlessAnswered(OutgoingChannel channel) {
    if (!isAnswered) {
      why = "the connection is accepted, but the node does not answer on it";
      channel.closeAtOnce();
    }
  }

  String whyEnded() {
    return why;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < Long.BYTES) {
      return;
    }
    boolean isExpected = in.readLong() == expected && !isAnswered;
    in.skipBytes(in.readableBytes());
    if (isExpected) {
      isAnswered = true;
      onAnswer.run();
    } else {
      why = "another program answers on the connection";
      context.close();
    }
  }

  /** In TLS 1.3, the other node rejects a certificate after this node has ended its handshake. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("the connection to {} ends", context.channel().remoteAddress(), cause);
    if (!isAnswered
        && cause.getCause() instanceof SSLException failure
        && Tls.isRejection(failure)) {
      host.onHandshakeFailed(failure);
    }
    context.channel().close();
  }
}
