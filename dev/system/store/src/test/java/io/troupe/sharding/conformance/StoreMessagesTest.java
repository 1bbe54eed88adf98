package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.internal.pekko.RecoveryMessages;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.persistence.JournalProtocol.ReplayedMessage;

/**
 * The journal's messages to an entity whose bounded mailbox is full. Troupe promises more here than
 * Cluster Sharding, where these messages become dead letters.
 */
class StoreMessagesTest extends Cases {
  private static final int CAPACITY = 3;

  /** A {@link Recorder} with a small mailbox, which stands still after one chosen message. */
  private static final class SlowEntity implements AutoCloseable {
    private final Observations seen = new Observations();
    private final Observations stalls = new Observations();
    private final Semaphore released = new Semaphore(0);
    private final EntityRef<Object> ref;
    private volatile Runnable stopByForce = () -> {};

    private SlowEntity(Run run, Predicate<Object> stallsAfter) {
      ref =
          Entities.start(
              run,
              entity ->
                  Behaviors.intercept(
                      () -> new Stalling(entity, stallsAfter), Recorder.create(run, seen)),
              type ->
                  type.withEntityProps(
                      MailboxSelector.bounded(CAPACITY)
                          .withDispatcherFromConfig("pekko.actor.default-blocking-io-dispatcher")));
    }

    private Object write(String command) {
      ref.tell(command);
      return seen.next(String.class);
    }

    /** An entity that has lost a message of its journal would not take its stop message. */
    @Override
    public void close() {
      released.release();
      stopByForce.run();
    }

    private final class Stalling extends BehaviorInterceptor<Object, Object> {
      private final EntityContext<Object> entity;
      private final Predicate<Object> stallsAfter;

      private Stalling(EntityContext<Object> entity, Predicate<Object> stallsAfter) {
        super(Object.class);
        this.entity = entity;
        this.stallsAfter = stallsAfter;
      }

      @Override
      public Behavior<Object> aroundReceive(
          TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
        ActorRef<Object> self = context.asJava().getSelf();
        stopByForce =
            () -> context.asJava().getSystem().classicSystem().stop(Adapter.toClassic(self));
        if (message.equals("passivate")) {
          entity.getShard().tell(new ClusterSharding.Passivate<>(self));
          return Behaviors.same();
        }
        if (message.equals("burst")) {
          List.of("a", "b", "c", "excess").forEach(self::tell);
        }
        Behavior<Object> next = target.apply(context, message);
        if (stallsAfter.test(message)) {
          stalls.add(message);
          released.acquireUninterruptibly();
        }
        return next;
      }
    }
  }

  @Case
  Object only_troupe_replays_more_events_than_the_mailbox_holds(Run run) {
    Observations lost = Entities.deadLetters(run, ".*ReplayedMessage.*");
    try (SlowEntity entity =
        new SlowEntity(
            run,
            message ->
                RecoveryMessages.outOfBatch(message) instanceof ReplayedMessage replayed
                    && replayed.persistent().sequenceNr() == 1)) {
      List<Object> written =
          List.of("a", "b", "c", "d", "e", "f").stream().map(entity::write).toList();
      assertThat(entity.write("passivate")).isEqualTo("stopped");
      entity.ref.tell("recovered");
      entity.stalls.next(1);

      if (run.isTroupe()) {
        run.pause();
        entity.released.release();
        assertThat(entity.seen.next(1)).containsExactly("recovered 7");
        assertThat(lost.rest()).isEmpty();
      } else {
        assertThat(lost.next(String.class)).contains("ReplayedMessage");
      }
      return written;
    }
  }

  @Case
  Object only_troupe_answers_a_write_while_the_mailbox_is_full(Run run) {
    Observations lost = Entities.deadLetters(run, "excess|WriteMessageSuccess.*");
    try (SlowEntity entity = new SlowEntity(run, "burst"::equals)) {
      entity.write("first");
      entity.ref.tell("burst");
      Object excess = lost.next(String.class);

      if (run.isTroupe()) {
        run.pause();
        entity.released.release();
        assertThat(entity.seen.next(4)).containsExactly("burst 2", "a 3", "b 4", "c 5");
        assertThat(entity.write("later")).isEqualTo("later 6");
      } else {
        assertThat(lost.next(String.class)).contains("WriteMessageSuccess");
      }
      return excess;
    }
  }
}
