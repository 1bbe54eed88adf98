package io.troupe.actors.internal.group.client;

import io.troupe.actors.Codec;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import java.util.Optional;

/** The node that forwarded a request waits for its outcome. */
public record RemoteReply(Forwarder forwarder, Codec<Object> replies) implements ReplyTo {
  /** The largest reply: it fits into an Artery frame of 256 KiB with room to spare. */
  private static final int MAX_BYTES = 200 << 10;

  @Override
  public void committed(Object reply, long index) {
    Bytes encoded;
    try {
      encoded = Bytes.wrap(replies.encode(reply));
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error thrown) {
      unknown(
          "the request was carried out at index "
              + index
              + ", but the codec cannot encode the reply: "
              + thrown);
      return;
    }
    if (encoded.size() > MAX_BYTES) {
      unknown(
          "the reply takes "
              + encoded.size()
              + " bytes, more than "
              + MAX_BYTES
              + ", which is the limit for a reply to another node");
    } else {
      committedEncoded(encoded, index);
    }
  }

  @Override
  public void committedEncoded(Bytes reply, long index) {
    forwarder.answer(new CarriedOutcome.Committed(index, reply));
  }

  @Override
  public void rejected(Reason reason, String message, Optional<NodeId> leader) {
    forwarder.answer(new CarriedOutcome.Rejected(carried(reason), message, leader));
  }

  @Override
  public void unknown(String message) {
    forwarder.answer(new CarriedOutcome.Unknown(message));
  }

  private static CarriedOutcome.Reason carried(Reason reason) {
    return switch (reason) {
      case OVERLOADED -> CarriedOutcome.Reason.OVERLOADED;
      case NO_LEADER -> CarriedOutcome.Reason.NOT_LEADER;
      case TOO_LARGE -> CarriedOutcome.Reason.TOO_LARGE;
      case STOPPED -> CarriedOutcome.Reason.STOPPING;
      case DESTROYED -> CarriedOutcome.Reason.DESTROYED;
    };
  }
}
