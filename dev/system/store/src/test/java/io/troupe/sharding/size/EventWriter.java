package io.troupe.sharding.size;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AbstractPersistentActor;

/** Persists events one after the other, as long as the writers together have written too little. */
final class EventWriter extends AbstractPersistentActor {
  static final int EVENT_BYTES = 32 << 10;

  /** What all writers share: bytes that may be written, bytes that were, and the longest wait. */
  record Budget(AtomicLong allowed, AtomicLong written, AtomicLong longestNanos) {}

  private enum Next {
    NEXT
  }

  private final String id;
  private final Budget budget;
  private final AtomicLong acknowledged;

  private EventWriter(String id, Budget budget, AtomicLong acknowledged) {
    this.id = id;
    this.budget = budget;
    this.acknowledged = acknowledged;
  }

  /** Starts a writer; {@code acknowledged} counts its events, also those of earlier lives. */
  static void start(ActorSystem<?> system, String id, Budget budget, AtomicLong acknowledged) {
    ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
    classic.systemActorOf(
        Props.create(EventWriter.class, () -> new EventWriter(id, budget, acknowledged)), id);
  }

  @Override
  public String persistenceId() {
    return id;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(String.class, event -> acknowledged.incrementAndGet()).build();
  }

  @Override
  public void preStart() {
    getSelf().tell(Next.NEXT, getSelf());
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().match(Next.class, next -> writeIfAllowed()).build();
  }

  private void writeIfAllowed() {
    if (budget.written().addAndGet(EVENT_BYTES) > budget.allowed().get()) {
      budget.written().addAndGet(-EVENT_BYTES);
      getContext()
          .getSystem()
          .scheduler()
          .scheduleOnce(
              Duration.ofMillis(10), getSelf(), Next.NEXT, getContext().getDispatcher(), getSelf());
      return;
    }
    long asked = System.nanoTime();
    String event = String.valueOf((char) ('a' + acknowledged.get() % 26)).repeat(EVENT_BYTES);
    persist(
        event,
        written -> {
          budget.longestNanos().accumulateAndGet(System.nanoTime() - asked, Math::max);
          acknowledged.incrementAndGet();
          getSelf().tell(Next.NEXT, getSelf());
        });
  }
}
