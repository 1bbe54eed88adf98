package io.troupe.simulator.actors;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes writes and deletions of all kinds to ids in all shards, each when the one before is
 * acknowledged, and notes them in a {@link WriteHistory}. It repeats a write at any node until that
 * is so.
 */
final class OrderedWriter {
  private static final String TYPE = "Ordered";
  private static final int IDS = 4;

  /** One persistence id, as far as it was written. */
  private static final class Subject {
    private final String id;

    /** These may be deleted: no copy of the write that made them can still arrive. */
    private final Queue<Long> snapshots = new ArrayDeque<>();

    private final Queue<String> entities = new ArrayDeque<>();
    private long highest;
    private long deletedTo;
    private long revision;

    private Subject(String id) {
      this.id = id;
    }
  }

  /**
   * A write that is not acknowledged yet.
   *
   * @param id chooses the shard
   * @param ifSentOnce runs after the acknowledgement, unless the write was repeated
   */
  private record Open(String id, Command command, WriteHistory.Write write, Runnable ifSentOnce) {}

  private final StoreSimulation world;
  private final WriteHistory history;
  private final RandomGenerator random;
  private final Runnable onAcknowledged;
  private final List<Subject> subjects;
  private final Queue<String> erasable = new ArrayDeque<>();
  private @Nullable Open open;
  private @Nullable NodeProcess busyAt;
  private int attempts;

  OrderedWriter(
      StoreSimulation world,
      String name,
      WriteHistory history,
      RandomGenerator random,
      Runnable onAcknowledged) {
    this.world = world;
    this.history = history;
    this.random = random;
    this.onAcknowledged = onAcknowledged;
    this.subjects =
        IntStream.range(0, IDS).mapToObj(id -> new Subject(TYPE + "|" + name + id)).toList();
  }

  boolean isIdle() {
    return open == null;
  }

  /** Makes the next write, or repeats the last if its node has failed. */
  void step() {
    ActorNode<?> node = world.anyNode(random);
    if (node.life() == null || (busyAt != null && !busyAt.isOver())) {
      return;
    }
    if (open == null) {
      open = next(subjects.get(random.nextInt(IDS)));
      attempts = 0;
    }
    Open sent = open;
    NodeProcess process = NodeProcess.of(node);
    busyAt = process;
    attempts++;
    StoreNode.get(process.system())
        .shards()
        .open()
        .thenCompose(shards -> shards.of(sent.id()).write(sent.command()))
        .whenComplete((reply, failure) -> {
          if (!process.isOver()) {
            busyAt = null;
            if (reply != null && reply.hasRefused()) {
              world.fail("I19", sent.command() + " is refused: " + reply);
            } else if (reply != null) {
              acknowledged(sent);
            }
          }
        });
  }

  private void acknowledged(Open sent) {
    history.acknowledged(sent.write());
    if (attempts == 1) {
      sent.ifSentOnce().run();
    }
    open = null;
    onAcknowledged.run();
  }

  private Open next(Subject subject) {
    return switch (random.nextInt(10)) {
      case 0 -> subject.deletedTo < subject.highest ? deleteEvents(subject) : append(subject);
      case 1 -> saveSnapshot(subject, history.now());
      case 2 -> subject.snapshots.isEmpty() ? append(subject) : deleteSnapshot(subject);
      case 3 -> remember(subject, "entity-" + history.now(), false);
      case 4 ->
          subject.entities.isEmpty()
              ? append(subject)
              : remember(subject, subject.entities.remove(), true);
      case 5, 6 -> changeState(subject);
      case 7 ->
          random.nextBoolean() && world.scenario().allowsErasuresUnderLoad()
              ? appendOrErase(subject)
              : append(subject);
      default -> append(subject);
    };
  }

  /** Gives a new id an event, or erases the last such id. */
  private Open appendOrErase(Subject neighbour) {
    String id = erasable.poll();
    if (id == null) {
      Open first = append(new Subject(neighbour.id + "-" + history.now()));
      return new Open(first.id(), first.command(), first.write(), () -> erasable.add(first.id()));
    }
    return new Open(
        id,
        Command.newBuilder().setErase(Erase.newBuilder().setPersistenceId(id)).build(),
        history.made("highest of " + id, in -> in.highest(id), 0),
        () -> {});
  }

  private Open append(Subject subject) {
    String id = subject.id;
    Append.Builder append =
        Append.newBuilder().setPersistenceId(id).setWriter(id).setAfter(subject.highest);
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      append.addEvents(Event.newBuilder().setSequenceNr(++subject.highest));
    }
    return new Open(
        id,
        Command.newBuilder().setAppend(append).build(),
        history.made("highest of " + id, in -> in.highest(id), subject.highest),
        () -> {});
  }

  private Open deleteEvents(Subject subject) {
    String id = subject.id;
    subject.deletedTo = random.nextLong(subject.deletedTo, subject.highest) + 1;
    DeleteEvents.Builder delete =
        DeleteEvents.newBuilder().setPersistenceId(id).setTo(subject.deletedTo);
    return new Open(
        id,
        Command.newBuilder().setDeleteEvents(delete).build(),
        history.made("deleted events of " + id, in -> in.deletedTo(id), subject.deletedTo),
        () -> {});
  }

  private Open changeState(Subject subject) {
    String id = subject.id;
    subject.revision++;
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(id)
            .setRevision(subject.revision)
            .setChange(subject.revision);
    if (random.nextInt(3) > 0) {
      change.setState(Serialized.getDefaultInstance());
    }
    return new Open(
        id,
        Command.newBuilder().setChangeState(change).build(),
        history.made("revision of " + id, in -> in.revision(id), subject.revision),
        () -> {});
  }

  private Open saveSnapshot(Subject subject, long number) {
    SaveSnapshot.Builder save =
        SaveSnapshot.newBuilder()
            .setPersistenceId(subject.id)
            .setSnapshot(Snapshot.newBuilder().setSequenceNr(number));
    return new Open(
        subject.id,
        Command.newBuilder().setSaveSnapshot(save).build(),
        snapshotChanged(subject.id, number, 1),
        () -> subject.snapshots.add(number));
  }

  private Open deleteSnapshot(Subject subject) {
    long number = subject.snapshots.remove();
    DeleteSnapshots.Builder delete =
        DeleteSnapshots.newBuilder()
            .setPersistenceId(subject.id)
            .setCriteria(Criteria.newBuilder().setMinSequenceNr(number).setMaxSequenceNr(number));
    return new Open(
        subject.id,
        Command.newBuilder().setDeleteSnapshots(delete).build(),
        snapshotChanged(subject.id, number, 0),
        () -> {});
  }

  private WriteHistory.Write snapshotChanged(String id, long number, int count) {
    return history.made(
        "snapshot " + number + " of " + id, in -> in.hasSnapshot(id, number) ? 1 : 0, count);
  }

  private Open remember(Subject subject, String entity, boolean forgets) {
    Remember.Builder remember =
        Remember.newBuilder().setType(TYPE).addEntityIds(entity).setForget(forgets);
    ToLongFunction<BackupContent> count = in -> in.remembers(TYPE, entity) ? 1 : 0;
    return new Open(
        TYPE + "|" + entity,
        Command.newBuilder().setRemember(remember).build(),
        history.made("remembered " + entity, count, forgets ? 0 : 1),
        forgets ? () -> {} : () -> subject.entities.add(entity));
  }
}
