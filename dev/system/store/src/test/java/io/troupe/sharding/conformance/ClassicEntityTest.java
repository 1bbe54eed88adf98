package io.troupe.sharding.conformance;

import static io.troupe.sharding.conformance.Entities.AFTER_IDLING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.AbstractActorWithStash;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.StashOverflowException;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.BackoffOpts;
import org.apache.pekko.pattern.BackoffSupervisor;
import org.jspecify.annotations.Nullable;

/** Timers, watch, stash and supervision of classic entities, and what their parent understands. */
class ClassicEntityTest extends Cases {
  /** A message is a text for the entity "a", or for "b" if it begins with that. */
  private static final ShardRegion.MessageExtractor EXTRACTOR =
      new ShardRegion.HashCodeMessageExtractor(1) {
        @Override
        public @Nullable String entityId(Object message) {
          return message instanceof String text ? (text.startsWith("b:") ? "b" : "a") : null;
        }
      };

  private static ActorRef start(Run run, Props props, String... messages) {
    ActorRef region =
        run.onEachNode(system ->
                run.classic(system)
                    .start(
                        run.typeName(),
                        props,
                        ClusterShardingSettings.create(system.classicSystem()),
                        EXTRACTOR))
            .get(0);
    List.of(messages).forEach(message -> region.tell(message, ActorRef.noSender()));
    return region;
  }

  private static List<Object> observe(Run run, String... messages) {
    Observations seen = new Observations();
    start(run, Obedient.props(seen), messages);
    return seen.until("end");
  }

  /** Does what its messages say, and notes all others. */
  private static final class Obedient extends AbstractActorWithTimers {
    private final Observations seen;

    private Obedient(Observations seen) {
      this.seen = seen;
    }

    static Props props(Observations seen) {
      return Props.create(Obedient.class, () -> new Obedient(seen));
    }

    @Override
    public void preStart() {
      seen.add("started");
    }

    @Override
    public void postStop() {
      seen.add("stopped");
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("two timers", start -> List.of("0", "1").forEach(this::later))
          .matchEquals("0", timer -> cancel("1"))
          .matchEquals("1", timer -> cancel("0"))
          .matchEquals("watch", watch -> getContext().watch(worker()))
          .match(Terminated.class, terminated -> seen.add("end"))
          .matchEquals("work", work -> later("finish"))
          .matchEquals("finish", finish -> finish())
          .matchEquals("fail", fail -> fail())
          .matchEquals("tell b", tell -> getContext().getParent().tell("b:hello", getSelf()))
          .matchEquals("b:hello", hello -> getSender().tell("end", getSelf()))
          .matchEquals(
              "passivate",
              passivate ->
                  getContext()
                      .getParent()
                      .tell(new ShardRegion.Passivate(PoisonPill.getInstance()), getSelf()))
          .matchAny(seen::add)
          .build();
    }

    private void later(String message) {
      getTimers().startSingleTimer(message, message, AFTER_IDLING);
    }

    private void cancel(String other) {
      seen.add("timer");
      getTimers().cancel(other);
      getTimers().startSingleTimer("end", "end", Duration.ofMillis(100));
    }

    private ActorRef worker() {
      ActorRef worker = getContext().actorOf(props(new Observations()));
      worker.tell("work", getSelf());
      return worker;
    }

    private void finish() {
      getContext().getParent().tell("result", getSelf());
      getContext().stop(getSelf());
    }

    private static void fail() {
      throw new IllegalStateException("expected");
    }
  }

  @Case
  Object a_cancelled_timer_does_not_fire(Run run) {
    return observe(run, "two timers");
  }

  @Case
  Object the_result_of_a_child_comes_before_its_termination(Run run) {
    return observe(run, "watch");
  }

  @Case
  Object an_entity_that_throws_is_restarted_and_keeps_its_mailbox(Run run) {
    List<Object> seen = observe(run, "first", "fail", "end");
    assertThat(seen).containsExactly("started", "first", "stopped", "started", "end");
    return seen;
  }

  @Case
  Object its_parent_passes_a_message_to_another_entity_with_the_sender(Run run) {
    return observe(run, "tell b");
  }

  @Case
  Object an_entity_below_a_backoff_supervisor_is_passivated_through_it(Run run) {
    Observations seen = new Observations();
    Duration backoff = Duration.ofHours(1);
    Props supervisor =
        BackoffSupervisor.props(
            BackoffOpts.onStop(Obedient.props(seen), "child", backoff, backoff, 0));
    ActorRef region = start(run, supervisor, "passivate");
    List<Object> all = seen.until("stopped");
    region.tell("end", ActorRef.noSender());
    all.addAll(seen.until("end"));
    return all;
  }

  /** Stashes its messages until a timer fires. */
  private static final class Stashing extends AbstractActorWithStash {
    private final Observations seen;

    private Stashing(Observations seen) {
      this.seen = seen;
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("wait", wait -> openLater())
          .matchEquals(
              "open",
              open -> {
                unstashAll();
                getContext().become(receiveBuilder().matchAny(seen::add).build());
              })
          .matchAny(this::stashOrNote)
          .build();
    }

    private void openLater() {
      getContext()
          .getSystem()
          .scheduler()
          .scheduleOnce(AFTER_IDLING, getSelf(), "open", getContext().dispatcher(), getSelf());
    }

    private void stashOrNote(Object message) {
      try {
        stash();
      } catch (StashOverflowException full) {
        seen.add("no room for " + message);
      }
    }
  }

  @Case
  Object a_stash_has_the_capacity_of_the_mailbox_that_the_props_name(Run run) {
    Observations seen = new Observations();
    Props props =
        Props.create(Stashing.class, () -> new Stashing(seen)).withMailbox("small-stash-mailbox");
    start(run, props, "x", "y", "z", "wait");
    List<Object> all = seen.next(3);
    assertThat(all).containsExactly("no room for z", "x", "y");
    return all;
  }
}
