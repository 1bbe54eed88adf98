package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.spi.EntityReader;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Makes numbered sends and timers. All sends go to one courier, which stashes them now and then.
 * Needs compatibility level 3.
 */
final class Courier extends EventSourcedBehavior<Object, Courier.Line, List<Courier.Line>> {
  private static final EntityTypeKey<Object> TYPE = EntityTypeKey.create(Object.class, "Courier");
  private static final List<String> SENDERS = List.of("a", "b", "c", "d", "e", "f");
  private static final String RECEIVER = "receiver";

  /** Long enough that another release fires many of the timers. */
  private static final Duration DELAY = Duration.ofSeconds(15);

  /** An event, and the command of a send or a timer. */
  record Line(String kind, int number) implements Serializable {}

  private record Read(String kind, ActorRef<List<Integer>> replyTo) implements Serializable {}

  private final ActorContext<Object> context;
  private boolean isResting;

  private Courier(ActorContext<Object> context, String id) {
    super(PersistenceId.of(TYPE.name(), id));
    this.context = context;
  }

  static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(
                TYPE, it -> Behaviors.setup(context -> new Courier(context, it.getEntityId()))),
            DurableEffects.ofEvents(TYPE, Line.class, Object.class)
                .on(
                    Line.class,
                    (state, line, out) -> {
                      if (line.kind().equals("made")) {
                        out.send(TYPE, RECEIVER, new Line("from " + out.entityId(), line.number()));
                        out.schedule("" + line.number(), DELAY, new Line("rung", line.number()));
                      }
                    }));
  }

  static void keepSending(ActorSystem<?> system) {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            () ->
                SENDERS.forEach(
                    id -> ReplicatedSharding.get(system).entityRefFor(TYPE, id).tell("make")),
            system.executionContext());
  }

  /** Waits until all has arrived: each timer once, and each send once and in its order. */
  static void assertAllArrives(ActorSystem<?> system) {
    for (String id : SENDERS) {
      EntityReader sender = EntityReader.of(system, TYPE.name() + "|" + id).orElseThrow();
      Systems.await(
          "nothing of " + id + " waits",
          () -> Systems.get(sender.deliveries(Optional.empty(), 1)).items().isEmpty());
      List<Integer> made = numbers(system, id, "made");
      assertThat(made).hasSizeGreaterThan(20);
      assertThat(numbers(system, RECEIVER, "from " + id)).isEqualTo(made);
      assertThat(numbers(system, id, "rung")).containsExactlyInAnyOrderElementsOf(made);
    }
  }

  private static List<Integer> numbers(ActorSystem<?> system, String id, String kind) {
    return Systems.get(
        ReplicatedSharding.get(system)
            .entityRefFor(TYPE, id)
            .<List<Integer>>ask(replyTo -> new Read(kind, replyTo), Systems.TIMEOUT));
  }

  @Override
  public List<Line> emptyState() {
    return List.of();
  }

  @Override
  public CommandHandler<Object, Line, List<Line>> commandHandler() {
    return this::onCommand;
  }

  private Effect<Line, List<Line>> onCommand(List<Line> lines, Object command) {
    if (command instanceof Read read) {
      return Effect()
          .reply(
              read.replyTo(),
              lines.stream()
                  .filter(it -> it.kind().equals(read.kind()))
                  .map(Line::number)
                  .toList());
    } else if (command.equals("make")) {
      return Effect().persist(new Line("made", lines.size()));
    } else if (command.equals("rested")) {
      isResting = false;
      return Effect().none().thenUnstashAll();
    } else if (isResting) {
      return Effect().stash();
    } else if (lines.size() % 40 == 0) {
      isResting = true;
      context.scheduleOnce(Duration.ofSeconds(1), context.getSelf(), "rested");
    }
    return Effect().persist((Line) command);
  }

  @Override
  public EventHandler<List<Line>, Line> eventHandler() {
    return (lines, line) -> Stream.concat(lines.stream(), Stream.of(line)).toList();
  }
}
