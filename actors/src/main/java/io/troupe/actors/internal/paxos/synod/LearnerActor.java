package io.troupe.actors.internal.paxos.synod;

import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.paxos.RoleContext;
import io.troupe.actors.internal.paxos.TimerDelay;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.paxos.Learner;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosOutput;
import io.troupe.protocols.paxos.PaxosRole;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The learner of a synod on this node: {@link Learner} in an actor without a journal. It takes
 * {@link PaxosInput.Received}, asks as long as it knows nothing, as after a restart, and hands over
 * what it learns once.
 */
public final class LearnerActor extends SynodRole {
  private final Learner learner;
  private final Consumer<Bytes> learned;

  private LearnerActor(SynodSetup setup, Consumer<Bytes> learned, Shell<PaxosEvent> shell) {
    super(setup, PaxosRole.LEARNER, shell);
    this.learned = learned;
    this.learner = new Learner(setup.context().self(), setup.synod(), setup.settings(), now());
  }

  /**
   * Makes a learner.
   *
   * @param learned takes the chosen value, once
   */
  public static Behavior<Object> create(SynodSetup setup, Consumer<Bytes> learned) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          LearnerActor learner =
              new LearnerActor(setup, learned, new Timed(setup.context(), timers));
          setup.context().mail().open(PaxosRole.LEARNER, context.getSelf());
          learner.wakeUp();
          return Behaviors.receive((_, message) -> learner.stepOrStop(message, context.getSelf()));
        }));
  }

  private Behavior<Object> stepOrStop(Object message, ActorRef<Object> self) {
    try {
      receive(message);
      return Behaviors.same();
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error broken) {
      RoleContext context = setup.context();
      context.mail().close(PaxosRole.LEARNER);
      context
          .supervisor()
          .tell(
              new SupervisorCommand.Failed(
                  self, "the learner failed with an internal error", broken, true));
      return Behaviors.stopped();
    }
  }

  @Override
  protected List<PaxosOutput> on(PaxosInput input, long nowNanos) {
    return learner.on(input, nowNanos);
  }

  @Override
  protected long wakeAtNanos() {
    return learner.wakeAtNanos();
  }

  @Override
  void onDecided(PaxosOutput.Decided output) {
    learned.accept(output.chosen().value());
  }

  /** Ticks are inputs like others here. */
  private record Timed(RoleContext context, TimerScheduler<Object> timers)
      implements Shell<PaxosEvent> {
    @Override
    public void persist(long write, List<PaxosEvent> events) {
      throw new IllegalStateException("a learner must not persist events: " + events);
    }

    @Override
    public void persistAside(PaxosEvent event, LongConsumer confirmed) {
      persist(0, List.of(event));
    }

    @Override
    public void deleteBefore(long sequenceNr) {}

    @Override
    public void wakeAt(long nanos) {
      PaxosInput tick = new PaxosInput.Tick();
      if (nanos == Long.MAX_VALUE) {
        timers.cancel(tick);
      } else if (!timers.isTimerActive(tick)) {
        timers.startSingleTimer(tick, tick, TimerDelay.after(context.surroundings(), nanos));
      }
    }

    @Override
    public int writesInFlight() {
      return 0;
    }
  }
}
