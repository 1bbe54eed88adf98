package io.troupe.actors.internal.common;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One supervisor has all groups of a node. What happens to one of them leaves the others alone. */
class SupervisorActorTest {
  private static final Duration PATIENCE = ofSeconds(30);

  private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
  private final TestProbe<String> events = kit.createTestProbe(String.class);
  private final ActorRef<SupervisorCommand> supervisor =
      kit.spawn(SupervisorActor.create(new NodeId("a"), () -> 0));

  /** A part whose actor fails when it is told to; for good if it is told {@code true}. */
  private final class Failing implements SupervisorActor.Child {
    private final String id;
    private volatile ActorRef<Boolean> actor = kit.system().ignoreRef();

    private Failing(String id) {
      this.id = id;
      supervisor.tell(new SupervisorCommand.Start("group " + id, List.of(this)));
    }

    @Override
    public String name() {
      return "replica";
    }

    @Override
    public ActorRef<?> start(ActorContext<?> parent, String actorName) {
      actor =
          parent.spawn(
              Behaviors.receive((context, isFinal) -> {
                Exception cause = new IllegalStateException("told to");
                supervisor.tell(
                    new SupervisorCommand.Failed(context.getSelf(), "no", cause, isFinal));
                return Behaviors.stopped();
              }),
              actorName);
      events.ref().tell(id + " started");
      return actor;
    }

    @Override
    public void stopped() {
      events.ref().tell(id + " stopped");
    }

    @Override
    public void failed(String what, Throwable cause) {
      events.ref().tell(id + " failed");
    }
  }

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  private void expect(String... all) {
    assertThat(events.receiveSeveralMessages(all.length, PATIENCE)).containsExactly(all);
  }

  private CompletableFuture<Done> end(String id) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    supervisor.tell(new SupervisorCommand.End("group " + id, done));
    return done;
  }

  /**
   * Lets all pauses go by that the supervisor has begun, and has it start one more part after that.
   */
  private void passPauses() {
    assertThat(end("none")).succeedsWithin(PATIENCE);
    ManualTime.get(kit.system()).timePasses(ofSeconds(10));
    new Failing("last");
  }

  @Test
  void only_the_part_that_may_recover_starts_again() {
    Failing late = new Failing("late");
    Failing broken = new Failing("broken");
    expect("late started", "broken started");

    broken.actor.tell(true);
    expect("broken failed", "broken stopped");
    late.actor.tell(false);
    expect("late stopped");
    passPauses();

    assertThat(events.receiveSeveralMessages(2, PATIENCE))
        .containsExactlyInAnyOrder("late started", "last started");
  }

  @Test
  void a_part_that_is_ended_during_its_pause_stays_ended() {
    Failing part = new Failing("x");
    expect("x started");
    part.actor.tell(false);
    expect("x stopped");

    assertThat(end("x")).succeedsWithin(PATIENCE);
    passPauses();

    expect("last started");
  }

  @Test
  void an_id_that_was_ended_twice_and_started_twice_runs_once() {
    new Failing("x");
    assertThat(CompletableFuture.allOf(end("x"), end("x"))).succeedsWithin(PATIENCE);

    new Failing("x");
    new Failing("x");
    new Failing("y");

    expect("x started", "x started", "y started");
  }

  @Test
  void after_a_stop_from_outside_nothing_starts() {
    new Failing("x");
    supervisor.tell(new SupervisorCommand.Stop("another node has this id"));
    expect("x started", "x failed", "x stopped");

    passPauses();

    expect("last failed");
  }
}
