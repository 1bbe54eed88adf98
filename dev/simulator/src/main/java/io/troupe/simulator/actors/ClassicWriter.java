package io.troupe.simulator.actors;

import io.troupe.persistence.JournalException;
import io.troupe.simulator.actors.EventHistory.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes events and snapshots through a classic persistent actor, which can also ask
 * for all of them to be deleted. One operation is under way at a time, and the actor recovers
 * often.
 */
final class ClassicWriter implements StoreClient {
  private static final int LENGTH = 200;

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final String name;
  private final EventHistory events;
  private final SnapshotHistory snapshots;
  private @Nullable Incarnation current;
  private boolean hasDeletedAll;
  private long successes;

  ClassicWriter(StoreSimulation world, String name, RandomGenerator random) {
    this.world = world;
    this.random = random;
    this.name = name;
    this.events = world.model().of(name);
    this.snapshots = new SnapshotHistory(name, world::fail);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public long successes() {
    return successes;
  }

  @Override
  public void step() {
    Incarnation now = current;
    if (now == null || !now.counts() || (now.isReady && random.nextInt(6) == 0)) {
      relocate();
    } else if (now.isReady) {
      now.isReady = false;
      now.actor.tell(new Step(), ActorRef.noSender());
    }
  }

  @Override
  public void relocate() {
    Incarnation last = current;
    boolean stays = last != null && !last.process.isOver() && random.nextBoolean();
    if (last != null && !last.process.isOver()) {
      Adapter.toClassic(last.process.system()).stop(last.actor);
    }
    current = new Incarnation(last != null && stays ? last.process : world.anyProcess(random));
  }

  private record Step() {}

  /** One actor, from its start to its end. */
  private final class Incarnation {
    private final NodeProcess process;
    private final ActorRef actor;
    private boolean isReady;

    private Incarnation(NodeProcess process) {
      this.process = process;
      this.actor =
          ((ExtendedActorSystem) Adapter.toClassic(process.system()))
              .systemActorOf(
                  Props.create(Writing.class, () -> new Writing()), "classic-" + world.nextId());
    }

    /** Answers for an earlier incarnation are ignored. */
    private boolean counts() {
      return current == this && !process.isOver();
    }

    private void trace(String what, Object detail) {
      world.trace().record(process.node().value(), name + " " + what, detail);
    }

    private final class Writing extends AbstractPersistentActor {
      private final List<Event> replayed = new ArrayList<>();
      private long snapshotNr;
      private long deletingTo;

      @Override
      public String persistenceId() {
        return name;
      }

      @Override
      public Receive createReceiveRecover() {
        return receiveBuilder()
            .match(SnapshotOffer.class, this::onOffer)
            .match(String.class, event -> replayed.add(Event.of(lastSequenceNr(), event)))
            .match(RecoveryCompleted.class, done -> onRecovered())
            .build();
      }

      private void onOffer(SnapshotOffer offer) {
        snapshotNr = offer.metadata().sequenceNr();
        if (Payloads.idIn((String) offer.snapshot(), world) != snapshotNr) {
          world.fail("I33", name + " gets the content of another snapshot than " + snapshotNr);
        }
        world.count(StoreCase.RECOVERED_FROM_SNAPSHOT);
      }

      private void onRecovered() {
        if (counts()) {
          trace("recovers", lastSequenceNr() + ", snapshot " + snapshotNr);
          snapshots.offered(snapshotNr);
          events.recovered(snapshotNr, replayed, lastSequenceNr(), events.highest());
          world.count(hasDeletedAll ? StoreCase.RECOVERED_AFTER_DELETING_ALL : StoreCase.RECOVERED);
          hasDeletedAll = false;
          isReady = true;
        }
      }

      @Override
      public Receive createReceive() {
        return receiveBuilder()
            .match(Object.class, message -> !counts(), ignored -> {})
            .match(Step.class, step -> begin())
            .match(SaveSnapshotSuccess.class, this::onSaved)
            .match(DeleteMessagesSuccess.class, this::onEventsDeleted)
            .match(DeleteSnapshotsSuccess.class, this::onSnapshotsDeleted)
            .matchAny(this::onFailure)
            .build();
      }

      private void begin() {
        long to = random.nextBoolean() ? Long.MAX_VALUE : random.nextLong(lastSequenceNr() + 1);
        switch (lastSequenceNr() == 0 ? -1 : random.nextInt(8)) {
          case 0, 1 -> {
            trace("deletes events", to);
            deletingTo = events.deleting(to);
            deleteMessages(to);
          }
          case 2 -> {
            trace("deletes snapshots", to);
            snapshots.deleting(to);
            deleteSnapshots(SnapshotSelectionCriteria.create(to, Long.MAX_VALUE));
          }
          case 3 -> {
            trace("saves a snapshot", lastSequenceNr());
            snapshots.saving(lastSequenceNr());
            saveSnapshot(Payloads.draw(lastSequenceNr(), LENGTH, random));
          }
          default -> write();
        }
      }

      private void write() {
        String payload = Payloads.draw(world.nextId(), LENGTH, random);
        Event event = Event.of(lastSequenceNr() + 1, payload);
        trace("writes", event);
        events.attempted(event);
        persist(
            payload,
            written -> {
              if (counts()) {
                events.stored(event);
                world.written(process, name);
                succeeded();
              }
            });
      }

      private void onSaved(SaveSnapshotSuccess saved) {
        snapshots.saved(saved.metadata().sequenceNr());
        succeeded();
      }

      private void onEventsDeleted(DeleteMessagesSuccess deleted) {
        events.deleted(deletingTo);
        hasDeletedAll |= deleted.toSequenceNr() == Long.MAX_VALUE;
        world.count(StoreCase.EVENTS_DELETED);
        succeeded();
      }

      private void onSnapshotsDeleted(DeleteSnapshotsSuccess deleted) {
        snapshots.deleted(deleted.criteria().maxSequenceNr());
        world.count(StoreCase.SNAPSHOTS_DELETED);
        succeeded();
      }

      private void succeeded() {
        trace("is answered", "");
        successes++;
        isReady = true;
      }

      private void onFailure(Object failure) {
        trace("fails", failure);
        isReady = true;
      }

      @Override
      public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
        trace("fails", cause);
        if (cause instanceof JournalException.Unavailable
            || cause.getCause() instanceof JournalException.Unavailable) {
          world.count(StoreCase.WRITE_HELD_UNTIL_IT_FAILED);
        }
      }

      @Override
      public void postStop() throws Exception {
        if (counts()) {
          current = null;
        }
        super.postStop();
      }
    }
  }
}
