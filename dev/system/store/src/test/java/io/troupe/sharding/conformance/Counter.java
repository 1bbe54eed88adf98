package io.troupe.sharding.conformance;

import java.io.Serializable;
import java.util.function.Consumer;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.jspecify.annotations.Nullable;

/** A classic persistent actor that knows its id from its name, and replies to its sender. */
final class Counter extends AbstractPersistentActor {
  /** The content is a text, so that it can be sent only inside its envelope. */
  record Envelope(String id, String command) implements Serializable {}

  /** Has no serializer. */
  private record Command(String text) {}

  static final ShardRegion.MessageExtractor EXTRACTOR =
      new ShardRegion.HashCodeMessageExtractor(3) {
        @Override
        public @Nullable String entityId(Object message) {
          return message instanceof Envelope envelope ? envelope.id() : null;
        }

        @Override
        public Object entityMessage(Object message) {
          return new Command(((Envelope) message).command());
        }
      };

  private final String type;
  private final Consumer<String> lifecycle;
  private int count;

  private Counter(String type, Consumer<String> lifecycle) {
    this.type = type;
    this.lifecycle = lifecycle;
  }

  /**
   * @param lifecycle is told when an entity has got a stop message, and when it has stopped
   */
  static Props props(String type, Consumer<String> lifecycle) {
    return Props.create(Counter.class, () -> new Counter(type, lifecycle));
  }

  @Override
  public String persistenceId() {
    return type + "-" + getSelf().path().name();
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(Integer.class, added -> count += added).build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Command.class, command -> onCommand(command.text()))
        .match(
            String.class,
            stop -> {
              lifecycle.accept(stop);
              getContext().stop(getSelf());
            })
        .build();
  }

  private void onCommand(String command) {
    switch (command) {
      case "add" -> persist(1, added -> reply(count += added));
      case "name" -> reply(getSelf().path().name());
      case "passivate" ->
          getContext().getParent().tell(new ShardRegion.Passivate("passivated"), getSelf());
      default -> reply(count);
    }
  }

  private void reply(Object answer) {
    getSender().tell(answer, getSelf());
  }

  @Override
  public void postStop() throws Exception {
    lifecycle.accept("stopped");
    super.postStop();
  }
}
