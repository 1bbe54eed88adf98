package io.troupe.sharding.size;

import io.troupe.rig.samples.ScriptedActor;
import io.troupe.sharding.RandomText;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.RecoveryCompleted;

/** Persists events one after the other, as long as the writers together have written too little. */
final class EventWriter {
  static final int EVENT_BYTES = 32 << 10;

  /** What all writers share: bytes that may be written, bytes that were, and the longest wait. */
  record Budget(AtomicLong allowed, AtomicLong written, AtomicLong longestNanos) {}

  private enum Next {
    NEXT
  }

  private final Budget budget;
  private final AtomicLong acknowledged;

  private EventWriter(Budget budget, AtomicLong acknowledged) {
    this.budget = budget;
    this.acknowledged = acknowledged;
  }

  /** Starts a writer; {@code acknowledged} counts its events, also those of earlier lives. */
  static void start(ActorSystem<?> system, String id, Budget budget, AtomicLong acknowledged) {
    ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
    EventWriter writer = new EventWriter(budget, acknowledged);
    classic.systemActorOf(
        ScriptedActor.props(id, writer::onRecovery, (actor, next) -> writer.writeIfAllowed(actor)),
        id);
  }

  private void onRecovery(ScriptedActor actor, Object replayed) {
    if (replayed instanceof String) {
      acknowledged.incrementAndGet();
    } else if (replayed instanceof RecoveryCompleted) {
      actor.getSelf().tell(Next.NEXT, actor.getSelf());
    }
  }

  private void writeIfAllowed(ScriptedActor actor) {
    if (budget.written().addAndGet(EVENT_BYTES) > budget.allowed().get()) {
      budget.written().addAndGet(-EVENT_BYTES);
      actor
          .getContext()
          .getSystem()
          .scheduler()
          .scheduleOnce(
              Duration.ofMillis(10),
              actor.getSelf(),
              Next.NEXT,
              actor.getContext().getDispatcher(),
              actor.getSelf());
      return;
    }
    long asked = System.nanoTime();
    String event = RandomText.of(EVENT_BYTES);
    actor.persist(
        event,
        written -> {
          budget.longestNanos().accumulateAndGet(System.nanoTime() - asked, Math::max);
          acknowledged.incrementAndGet();
          actor.getSelf().tell(Next.NEXT, actor.getSelf());
        });
  }
}
