package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.troupe.rig.samples.EventScript;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.journal.inmem.InmemJournal;
import org.apache.pekko.persistence.typed.JournalPersistFailed;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.concurrent.Future$;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/** Typed entities that fail, by themselves or through their journal. */
class SupervisionTest extends Cases {
  /** Notes its messages with their number in this incarnation, and throws on "fail". */
  private static Behavior<Object> failing(Observations seen) {
    return Behaviors.setup(context -> {
      AtomicInteger count = new AtomicInteger();
      return Behaviors.receive(Object.class)
          .onMessageEquals(
              "fail",
              () -> {
                throw new IllegalStateException("expected");
              })
          .onAnyMessage(message -> seen.add(message + " " + count.incrementAndGet()))
          .onSignal(PreRestart.class, signal -> seen.add("restarts"))
          .onSignal(PostStop.class, signal -> seen.add("stopped"))
          .build();
    });
  }

  private static List<Object> supervised(Run run, SupervisorStrategy strategy, int notes) {
    Observations seen = new Observations();
    EntityRef<Object> entity =
        Entities.start(run, Behaviors.supervise(failing(seen)).onFailure(strategy));
    Entities.tell(entity, "a", "fail", "b", "c");
    return seen.next(notes);
  }

  /** Messages are lost until the parent has heard that an entity has stopped. */
  private static Object firstNoteOfNextIncarnation(
      Run run, EntityRef<Object> entity, Observations seen) {
    return run.probe()
        .awaitAssert(
            Run.TIMEOUT,
            Duration.ofMillis(200),
            () -> {
              List<Object> notes = seen.rest();
              entity.tell("again");
              return notes.get(0);
            });
  }

  @Case
  Object an_entity_that_throws_stops_and_the_next_message_starts_it(Run run) {
    Observations seen = new Observations();
    EntityRef<Object> entity = Entities.start(run, failing(seen));
    Entities.tell(entity, "a", "fail");
    return List.of(seen.until("stopped"), firstNoteOfNextIncarnation(run, entity, seen));
  }

  @Case
  Object an_entity_that_throws_as_it_starts_does_not_harm_the_others(Run run) {
    Observations seen = new Observations();
    Entities.start(
        run,
        entity ->
            Behaviors.setup(context -> {
              if (!entity.getEntityId().equals("a")) {
                throw new IllegalStateException("expected");
              }
              return failing(seen);
            }),
        UnaryOperator.identity());
    for (String id : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
      Entities.named(run, id).tell("first");
    }
    run.pause();
    Entities.named(run, "a").tell("second");
    return seen.next(2);
  }

  @Case
  Object a_restart_keeps_the_mailbox(Run run) {
    return supervised(run, SupervisorStrategy.restart(), 4);
  }

  @Case
  Object a_resumed_entity_keeps_its_state(Run run) {
    return supervised(run, SupervisorStrategy.resume(), 3);
  }

  @Case
  Object messages_wait_for_a_restart_with_backoff(Run run) {
    Duration backoff = Entities.AFTER_IDLING;
    return supervised(run, SupervisorStrategy.restartWithBackoff(backoff, backoff, 0), 4);
  }

  @Case
  Object commands_beyond_the_stash_of_a_persistent_entity_are_dropped(Run run) {
    Observations letters = Entities.deadLetters(run);
    Observations seen = new Observations();
    Behavior<Object> flooded =
        Behaviors.setup(context -> {
          List.of("a", "b", "c").forEach(context.getSelf()::tell);
          return Recorder.script(seen).stashCapacity(2).storedAs(Recorder.idIn(run));
        });
    Entities.start(run, flooded).tell("a");
    letters.until("Dropped IncomingCommand(c)");
    return seen.next(1);
  }

  /** Fails a write that does not follow the last one, as a database's primary key does. */
  public static final class UniqueJournal extends InmemJournal {
    public UniqueJournal(Config settings) {
      super(settings);
    }

    @Override
    public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> writes) {
      AtomicWrite first = writes.head();
      return first.lowestSequenceNr() <= highestSequenceNr(first.persistenceId())
          ? Future$.MODULE$.failed(new IllegalStateException("duplicate key"))
          : super.asyncWriteMessages(writes);
    }
  }

  /** Notes each failure of its journal by whether it is that journal's own exception. */
  private static EventScript<Object, String, Integer> reporting(Run run, Observations seen) {
    return Recorder.script(seen)
        .journal(run.isTroupe() ? "" : "unique-journal")
        .onSignal(
            JournalPersistFailed.class,
            (count, failed) -> seen.add(noteOf("write", failed.failure())))
        .onSignal(
            RecoveryFailed.class,
            (count, failed) -> seen.add(noteOf("recovery", failed.failure())));
  }

  private static String noteOf(String what, Throwable failure) {
    return what + (failure instanceof CompletionException ? " is wrapped" : " failed");
  }

  /** Starts an entity that writes once, and then a rival on its node that writes, too. */
  private static EntityRef<Object> outwritten(
      Run run, Observations seen, UnaryOperator<Behavior<Object>> supervision) {
    Observations systems = new Observations();
    EntityRef<Object> entity =
        Entities.start(
            run,
            Behaviors.setup(context -> {
              systems.add(context.getSystem());
              return supervision.apply(
                  Behaviors.setup(own -> reporting(run, seen).storedAs(Recorder.idIn(run))));
            }));
    entity.tell("a");
    seen.until("a 1");
    ActorSystem<?> node = systems.next(ActorSystem.class);
    node.systemActorOf(
            reporting(run, seen).storedAs(Recorder.idIn(run)),
            "rival-" + run.typeName(),
            Props.empty())
        .tell("rival");
    seen.until("rival 2");
    return entity;
  }

  @Case
  Object a_failed_write_stops_its_entity_with_the_exception_of_the_journal(Run run) {
    Observations seen = new Observations();
    EntityRef<Object> entity = outwritten(run, seen, UnaryOperator.identity());
    entity.tell("b");
    List<Object> all = seen.until("stopped");
    assertThat(all).containsExactly("write failed", "stopped");
    return all;
  }

  @Case
  Object a_failed_recovery_stops_its_entity_with_the_exception_of_the_handler(Run run) {
    Observations seen = new Observations();
    AtomicInteger events = new AtomicInteger();
    EntityRef<Object> entity =
        Entities.start(
            run,
            Behaviors.setup(context ->
                reporting(run, seen)
                    .onEvent((count, event) -> {
                      if (events.incrementAndGet() > 1) {
                        throw new IllegalStateException("expected");
                      }
                      return count + 1;
                    })
                    .storedAs(Recorder.idIn(run))));
    Entities.tell(entity, "a", "b");
    seen.until("stopped");
    return firstNoteOfNextIncarnation(run, entity, seen);
  }
}
