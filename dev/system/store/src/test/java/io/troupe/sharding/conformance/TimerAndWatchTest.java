package io.troupe.sharding.conformance;

import static io.troupe.sharding.conformance.Entities.AFTER_IDLING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Messages and signals that reach a typed entity without passing its region. */
class TimerAndWatchTest extends Cases {
  private static final Duration SOON = Duration.ofMillis(100);

  /** Starts an entity, and returns what it notes until "end". */
  private static List<Object> observe(Run run, Function<Observations, Behavior<Object>> entity) {
    Observations seen = new Observations();
    Entities.start(run, entity.apply(seen)).tell("start");
    List<Object> all = seen.until("end");
    all.remove("start");
    return all;
  }

  /** Observes two timers that are due together. The first does something, and starts "end". */
  private static List<Object> twoTimers(
      Run run, BiConsumer<TimerScheduler<Object>, Object> onFirst) {
    return observe(
        run,
        seen ->
            Behaviors.withTimers(timers ->
                Behaviors.receiveMessage(message -> {
                  if (message.equals("start")) {
                    timers.startSingleTimer("one", AFTER_IDLING);
                    timers.startSingleTimer("other", AFTER_IDLING);
                  } else if (message.equals("one") || message.equals("other")) {
                    onFirst.accept(timers, message.equals("one") ? "other" : "one");
                    timers.startSingleTimer("end", SOON);
                    return seen.add("timer");
                  }
                  return seen.add(message);
                })));
  }

  @Case
  Object a_cancelled_timer_does_not_fire(Run run) {
    List<Object> seen = twoTimers(run, TimerScheduler::cancel);
    assertThat(seen).containsExactly("timer", "end");
    return seen;
  }

  @Case
  Object a_replaced_timer_fires_only_with_its_new_message(Run run) {
    return twoTimers(run, (timers, other) -> timers.startSingleTimer(other, "new", Duration.ZERO));
  }

  @Case
  Object the_timers_of_an_entity_end_when_it_is_restarted(Run run) {
    return observe(
        run,
        seen ->
            Behaviors.supervise(
                    Behaviors.<Object>setup(context ->
                        Behaviors.withTimers(timers ->
                            Behaviors.receiveMessage(message -> {
                              if (message.equals("start")) {
                                timers.startSingleTimer(1, "fail", AFTER_IDLING);
                                timers.startSingleTimer(2, "fail", AFTER_IDLING);
                              } else if (message.equals("fail")) {
                                seen.add(message);
                                context.scheduleOnce(SOON, context.getSelf(), "end");
                                throw new IllegalStateException("expected");
                              }
                              return seen.add(message);
                            }))))
                .onFailure(SupervisorStrategy.restart()));
  }

  @Case
  Object a_receive_timeout_fires_once_if_it_is_cancelled_then(Run run) {
    return observe(
        run,
        seen ->
            Behaviors.receive((context, message) -> {
              if (message.equals("start")) {
                context.setReceiveTimeout(AFTER_IDLING, "timeout");
              } else if (message.equals("timeout")) {
                context.cancelReceiveTimeout();
                context.scheduleOnce(SOON, context.getSelf(), "end");
              }
              return seen.add(message);
            }));
  }

  @Case
  Object an_ask_of_the_entity_times_out_and_a_piped_result_arrives(Run run) {
    return observe(
        run,
        seen ->
            Behaviors.receive((context, message) -> {
              if (message.equals("start")) {
                context.ask(
                    Object.class,
                    context.getSystem().ignoreRef(),
                    AFTER_IDLING,
                    replyTo -> "question",
                    (reply, failure) -> failure.getClass());
              } else if (message instanceof Class) {
                context.pipeToSelf(
                    CompletableFuture.completedStage("end"), (result, failure) -> result);
              }
              return seen.add(message);
            }));
  }

  /** Spawns a child that sends "result" when the shard is idle, and then stops or fails. */
  private static ActorRef<String> spawnWorker(ActorContext<Object> parent, boolean fails) {
    ActorRef<Object> entity = parent.getSelf();
    return parent.spawn(
        Behaviors.withTimers(timers -> {
          timers.startSingleTimer("done", AFTER_IDLING);
          return Behaviors.receiveMessage(done -> {
            entity.tell("result");
            if (fails) {
              throw new IllegalStateException("expected");
            }
            return Behaviors.stopped();
          });
        }),
        "worker");
  }

  @Case
  Object the_result_of_a_child_comes_before_its_termination(Run run) {
    List<Object> seen = watchWorker(run, false);
    assertThat(seen).containsExactly("result", "end");
    return seen;
  }

  @Case
  Object the_result_of_a_child_comes_before_its_failure(Run run) {
    return watchWorker(run, true);
  }

  private static List<Object> watchWorker(Run run, boolean fails) {
    return observe(
        run,
        seen ->
            Behaviors.setup(context -> {
              context.watch(spawnWorker(context, fails));
              return Behaviors.receive(Object.class)
                  .onAnyMessage(seen::add)
                  .onSignal(
                      ChildFailed.class,
                      failed -> {
                        seen.add(failed.cause().getMessage());
                        return seen.add("end");
                      })
                  .onSignal(Terminated.class, terminated -> seen.add("end"))
                  .build();
            }));
  }

  @Case
  Object a_child_that_is_unwatched_on_its_result_sends_no_termination(Run run) {
    return observe(
        run,
        seen ->
            Behaviors.setup(context -> {
              ActorRef<String> worker = spawnWorker(context, false);
              context.watchWith(worker, "terminated");
              return Behaviors.receiveMessage(message -> {
                if (message.equals("result")) {
                  context.unwatch(worker);
                  context.scheduleOnce(SOON, context.getSelf(), "end");
                }
                return seen.add(message);
              });
            }));
  }

  @Case
  Object an_entity_that_does_not_handle_a_termination_stops_after_the_result(Run run) {
    return observe(
        run,
        seen ->
            Behaviors.setup(context -> {
              context.watch(spawnWorker(context, false));
              return Behaviors.receive(Object.class)
                  .onAnyMessage(seen::add)
                  .onSignal(PostStop.class, stop -> seen.add("end"))
                  .build();
            }));
  }
}
