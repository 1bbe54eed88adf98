package io.troupe.bench.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Makes bytes of what a {@link Tally} gets, answers and stores, as quickly as possible. */
public final class TallySerializer extends SerializerWithStringManifest {
  static final int IDENTIFIER = 1742998;

  private final ActorRefResolver references;

  public TallySerializer(ExtendedActorSystem system) {
    this.references = ActorRefResolver.get(Adapter.toTyped(system));
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return message.getClass().getSimpleName();
  }

  @Override
  public byte[] toBinary(Object message) {
    if (message instanceof Tally.Count count) {
      byte[] replyTo = references.toSerializationFormat(count.replyTo()).getBytes(UTF_8);
      return ByteBuffer.allocate(1 + Integer.BYTES + replyTo.length)
          .put((byte) (count.isMore() ? 1 : 0))
          .putInt(count.eventBytes())
          .put(replyTo)
          .array();
    } else if (message instanceof Tally.Answer answer) {
      return ByteBuffer.allocate(2 * Integer.BYTES)
          .putInt(answer.count())
          .putInt(answer.node())
          .array();
    }
    byte[] event = new byte[((Tally.Counted) message).bytes()];
    ThreadLocalRandom.current().nextBytes(event); // so that nothing can compress it
    return event;
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return switch (manifest) {
      case "Count" ->
          new Tally.Count(
              bytes[0] == 1,
              ByteBuffer.wrap(bytes).getInt(1),
              references.resolveActorRef(
                  new String(bytes, 1 + Integer.BYTES, bytes.length - 1 - Integer.BYTES, UTF_8)));
      case "Answer" ->
          new Tally.Answer(
              ByteBuffer.wrap(bytes).getInt(), ByteBuffer.wrap(bytes).getInt(Integer.BYTES));
      case "Counted" -> new Tally.Counted(bytes.length);
      default -> throw new IllegalArgumentException("not a message of a tally: " + manifest);
    };
  }
}
