package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.dispatch.ControlMessage;

/** Mailboxes, stashes, dispatchers and dead letters of typed entities. */
class MailboxTest extends Cases {
  private static final String BLOCKING = "pekko.actor.default-blocking-io-dispatcher";

  private record Urgent() implements ControlMessage {}

  /** An entity that is inside its handler of "block" until the case releases it. */
  private static final class Blocked {
    private final Observations seen = new Observations();
    private final Semaphore released = new Semaphore(0);
    private final EntityRef<Object> entity;
    private final ActorRef<Object> actor;

    @SuppressWarnings("unchecked")
    private Blocked(Run run, Props mailbox) {
      entity =
          Entities.start(
              run,
              context -> behavior(),
              type -> type.withEntityProps(mailbox.withDispatcherFromConfig(BLOCKING)));
      entity.tell("block");
      actor = seen.next(ActorRef.class);
      seen.until("block");
    }

    private Behavior<Object> behavior() {
      return Behaviors.setup(context -> {
        seen.add(context.getSelf());
        return Behaviors.receiveMessage(message -> {
          seen.add(message);
          if (message.equals("block")) {
            released.acquire();
          }
          return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
        });
      });
    }
  }

  @Case
  Object a_bounded_mailbox_takes_no_more_than_its_capacity(Run run) {
    Blocked blocked = new Blocked(run, MailboxSelector.bounded(3));
    List.of("block", "a", "b", "too many").forEach(blocked.actor::tell);
    run.pause();
    blocked.released.release();
    blocked.seen.until("block");
    List.of("c", "too many").forEach(blocked.actor::tell);
    blocked.released.release();
    List<Object> handled = blocked.seen.until("c");
    blocked.actor.tell("end");
    handled.addAll(blocked.seen.until("end"));
    assertThat(handled).containsExactly("a", "b", "c", "end");
    return handled;
  }

  @Case
  Object messages_that_a_bounded_mailbox_refuses_are_dead_letters(Run run) {
    Observations letters = Entities.deadLetters(run);
    Blocked blocked = new Blocked(run, MailboxSelector.bounded(2));
    Entities.tell(blocked.entity, "a", "b", "c", "d");
    List<Object> refused = letters.next(2);
    blocked.released.release();
    return List.of(refused, blocked.seen.next(2));
  }

  @Case
  Object a_control_message_overtakes_all_that_wait(Run run) {
    Blocked blocked = new Blocked(run, MailboxSelector.fromConfig("control-aware-mailbox"));
    List.of("block", "a", "b").forEach(blocked.actor::tell);
    run.pause();
    blocked.released.release();
    blocked.seen.until("block");
    blocked.actor.tell(new Urgent());
    blocked.released.release();
    List<Object> handled = blocked.seen.next(3);
    assertThat(handled).containsExactly(new Urgent(), "a", "b");
    return handled;
  }

  @Case
  Object the_messages_of_an_entity_that_stops_itself_are_dead_letters(Run run) {
    Observations letters = Entities.deadLetters(run);
    Blocked blocked = new Blocked(run, Props.empty());
    List.of("stop", "a", "b").forEach(blocked.actor::tell);
    run.pause();
    blocked.released.release();
    return letters.next(2);
  }

  @Case
  Object an_unhandled_message_is_published(Run run) {
    Observations letters = Entities.deadLetters(run);
    Entities.start(run, Behaviors.empty()).tell("unknown");
    return letters.next(1);
  }

  @Case
  Object a_stash_keeps_the_order_of_its_messages(Run run) {
    Observations seen = new Observations();
    EntityRef<Object> entity =
        Entities.start(
            run,
            Behaviors.withTimers(timers ->
                Behaviors.withStash(
                    100,
                    stash -> {
                      timers.startSingleTimer("open", Entities.AFTER_IDLING);
                      return Behaviors.receiveMessage(message -> {
                        if (message.equals("open")) {
                          return stash.unstashAll(Behaviors.receiveMessage(seen::add));
                        }
                        stash.stash(message);
                        return Behaviors.same();
                      });
                    })));
    IntStream.range(0, 20).forEach(entity::tell);
    run.pause();
    IntStream.range(20, 40).forEach(entity::tell);
    return seen.next(40);
  }

  @Case
  Object an_entity_runs_on_the_default_dispatcher(Run run) {
    return dispatcherOf(run, Props.empty());
  }

  @Case
  Object an_entity_runs_on_the_dispatcher_of_its_props(Run run) {
    return dispatcherOf(run, DispatcherSelector.blocking());
  }

  @Case
  Object an_entity_runs_on_a_thread_of_its_own_if_it_is_pinned(Run run) {
    return dispatcherOf(run, DispatcherSelector.fromConfig("pinned-dispatcher"));
  }

  /** The parent's is one of Pekko's or Troupe's own, and only Pekko shares that. */
  @Case
  Object an_entity_never_runs_on_the_threads_of_the_store(Run run) {
    return dispatcherOf(run, DispatcherSelector.sameAsParent()).toString().contains("troupe");
  }

  /**
   * Returns the dispatcher for a message and for a timer. A busy one may have got extra threads.
   */
  private static List<Object> dispatcherOf(Run run, Props props) {
    Observations seen = new Observations();
    Behavior<Object> behavior =
        Behaviors.withTimers(timers -> {
          timers.startSingleTimer("timer", Entities.AFTER_IDLING);
          return Behaviors.receiveMessage(message ->
              seen.add(Thread.currentThread().getName().replaceAll("-\\d+(-extra)?$", "")));
        });
    Entities.start(run, context -> behavior, type -> type.withEntityProps(props)).tell("message");
    return seen.next(2);
  }
}
