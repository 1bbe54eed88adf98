package io.troupe.sharding.conformance;

import static io.troupe.sharding.conformance.Run.TIMEOUT;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.WrappedMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.remote.artery.RemoteInstrument;

/** The metadata that Artery's instruments add to messages, as for tracing. */
class RemoteInstrumentTest extends Cases {
  /** Only the instrument carries the trace to another node. */
  static final class Traced implements Serializable {
    private static final long serialVersionUID = 1;

    final Object content;
    transient volatile int trace;

    Traced(Object content, int trace) {
      this.content = content;
      this.trace = trace;
    }
  }

  public static final class Tracing extends RemoteInstrument {
    @Override
    public byte identifier() {
      return 20;
    }

    private static Object unwrap(Object message) {
      return message instanceof WrappedMessage wrapped ? unwrap(wrapped.message()) : message;
    }

    @Override
    public void remoteWriteMetadata(
        org.apache.pekko.actor.ActorRef to,
        Object message,
        org.apache.pekko.actor.ActorRef from,
        ByteBuffer buffer) {
      if (unwrap(message) instanceof Traced traced) {
        buffer.putInt(traced.trace);
      }
    }

    @Override
    public void remoteReadMetadata(
        org.apache.pekko.actor.ActorRef to,
        Object message,
        org.apache.pekko.actor.ActorRef from,
        ByteBuffer buffer) {
      ((Traced) unwrap(message)).trace = buffer.getInt();
    }

    @Override
    public void remoteMessageSent(
        org.apache.pekko.actor.ActorRef to,
        Object message,
        org.apache.pekko.actor.ActorRef from,
        int size,
        long time) {}

    @Override
    public void remoteMessageReceived(
        org.apache.pekko.actor.ActorRef to,
        Object message,
        org.apache.pekko.actor.ActorRef from,
        int size,
        long time) {}
  }

  @Case(soak = true)
  Object commands_and_replies_keep_their_trace(Run shared) {
    String instrument =
        "pekko.remote.artery.advanced.instruments = [\"%s\"]".formatted(Tracing.class.getName());
    return shared.onOwnNodes(3, node -> instrument, RemoteInstrumentTest::askWithTraces);
  }

  @SuppressWarnings("unchecked") // the content of a command is where to reply
  private static List<String> askWithTraces(Run run) {
    EntityTypeKey<Traced> type = run.typeKey(Traced.class);
    run.init(
        Entity.of(
            type,
            entity ->
                Behaviors.receiveMessage(command -> {
                  ((ActorRef<Traced>) command.content)
                      .tell(new Traced("command " + command.trace, 7));
                  return Behaviors.same();
                })));
    List<String> traces =
        IntStream.range(0, 40)
            .mapToObj(id -> run.entity(type, "e" + id))
            .map(entity -> get(entity.<Traced>ask(to -> new Traced(to, 5), TIMEOUT)))
            .map(reply -> reply.content + ", reply " + reply.trace)
            .toList();
    assertThat(traces).containsOnly("command 5, reply 7");
    return traces;
  }
}
