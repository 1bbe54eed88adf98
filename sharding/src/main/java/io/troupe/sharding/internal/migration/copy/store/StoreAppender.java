package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Destination.Writing;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Writes events to the running store, so that their offsets keep their order across shards. It
 * writes one batch after the other, and each batch to all its shards at once. The events of a batch
 * get rising times, from which the shards make their offsets.
 *
 * <p>Other writes and queries move the offsets of a shard, and so can change the order within a
 * batch. An import therefore has the events of a tag in only one shard of each batch. A copy from
 * other plugins has large batches for the sake of speed, and a {@link BatchPlan} in case of a kill.
 */
final class StoreAppender implements Destination.Appender {
  private static final int BYTES_IN_COMMAND = 48 << 10;
  private static final int BYTES_IN_BATCH = 4 << 20;

  /** The plan of a batch is no larger than a command. */
  private static final int EVENTS_IN_BATCH = BYTES_IN_COMMAND / Long.BYTES;

  private record Waiting(int shard, History history, EventRecord event, long hash) {
    private String id() {
      return history.getPersistenceId();
    }

    private int bytes() {
      return event.getSerializedSize() + id().length();
    }

    private boolean hasWriterOf(Waiting other) {
      return id().equals(other.id()) && event.getWriter().equals(other.event.getWriter());
    }
  }

  /** The events of one command. */
  private static final class Parts {
    private final List<CopiedEvents.Builder> all = new ArrayList<>();
    private long bytes;
  }

  private final StoreRecords store;
  private final NodeRun run;
  private final long source;
  private final boolean isImport;
  private final Writing writing;
  private final BatchPlan plan;
  private final List<Waiting> batch = new ArrayList<>();
  private final Map<String, Integer> shardsOfTags = new HashMap<>();

  /** The time that the offsets of all written events have reached, in microseconds since 1970. */
  private final LongAccumulator reached = new LongAccumulator(Math::max, 0);

  private long batchBytes;
  private boolean hasAskedShards;

  StoreAppender(StoreRecords store, NodeRun run, long source, boolean isImport, Writing writing) {
    this.store = store;
    this.run = run;
    this.source = source;
    this.isImport = isImport;
    this.writing = writing;
    this.plan = new BatchPlan(store, run, /* isKept= */ !isImport);
  }

  @Override
  public void add(History history, EventRecord event) {
    String id = history.getPersistenceId();
    int shard = store.shards().numberOf(id);
    Waiting next = new Waiting(shard, history, event, BatchPlan.hash(id, Entity.numberOf(event)));
    if (!batch.isEmpty() && !fitsBatch(next)) {
      writeBatch();
    }
    batch.add(next);
    batchBytes += next.bytes();
    if (isImport) {
      event.getEvent().getTagsList().forEach(tag -> shardsOfTags.put(tag, shard));
    }
  }

  private boolean fitsBatch(Waiting next) {
    for (String tag : next.event().getEvent().getTagsList()) {
      if (shardsOfTags.getOrDefault(tag, next.shard()) != next.shard()) {
        return false;
      }
    }
    return batch.size() < EVENTS_IN_BATCH
        && batchBytes < BYTES_IN_BATCH
        && plan.wasInterrupted(next.hash()) == plan.wasInterrupted(batch.getFirst().hash());
  }

  static CopiedEvents.Builder begin(String id, long after, History history) {
    return CopiedEvents.newBuilder()
        .setFollowsDeleted(after > 0 && after == KeptEvents.goneTo(history))
        .setAppend(Append.newBuilder().setPersistenceId(id).setAfter(after));
  }

  @Override
  public void flush() {
    if (!batch.isEmpty()) {
      writeBatch();
    }
    writing.tasks().awaitAll();
    plan.delete();
  }

  private void writeBatch() {
    writing.tasks().awaitAll();
    long[] times = plan.timesOf(batch.stream().map(Waiting::hash).toList(), this::unusedTime);
    reached.accumulate(times[times.length - 1]);
    Map<Integer, Parts> commands = new HashMap<>();
    for (int at = 0; at < times.length; at++) {
      Waiting next = batch.get(at);
      Parts parts = commands.computeIfAbsent(next.shard(), shard -> new Parts());
      if (parts.bytes > 0 && parts.bytes + next.bytes() > BYTES_IN_COMMAND) {
        send(next.shard(), parts);
      }
      if (parts.all.isEmpty()
          || !next.hasWriterOf(batch.get(at - 1))
          || times[at] != times[at - 1] + BatchPlan.MICROS_OF_EVENT) {
        CopiedEvents.Builder part = begin(next.id(), next.event().getPrevious(), next.history());
        part.getAppendBuilder().setWriter(next.event().getWriter()).setClock(times[at]);
        parts.all.add(part);
      }
      parts.all.getLast().getAppendBuilder().addEvents(next.event().getEvent());
      parts.bytes += next.bytes();
    }
    commands.forEach(this::send);
    batch.clear();
    shardsOfTags.clear();
    batchBytes = 0;
  }

  /**
   * Returns a time after which no shard has given out offsets. A shard with a new leader may be
   * seconds ahead of the clock. It says so in its reply, also to a command without events.
   */
  private long unusedTime() {
    if (!isImport && !hasAskedShards) {
      Command nothing = copyOf(source, List.of()).build();
      reached.accumulate(Blocking.await(store.furthestShard().write(nothing)).getClock());
      hasAskedShards = true;
    }
    return Math.max(reached.get(), run.currentMicros());
  }

  private void send(int shard, Parts parts) {
    List<CopiedEvents> built = parts.all.stream().map(CopiedEvents.Builder::build).toList();
    writing.tasks().add(List.of(shard), parts.bytes, () -> write(built));
    parts.all.clear();
    parts.bytes = 0;
  }

  /** If the shard refuses the parts together, they are sent one by one, to find the cause. */
  private void write(List<CopiedEvents> parts) {
    Reply reply = store.tryWrite(idOf(parts.getFirst()), copyOf(source, parts));
    reached.accumulate(reply.getClock());
    if (!reply.hasRefused()) {
      parts.forEach(part -> writing.events().add(part.getAppend().getEventsCount()));
      noteChanged(store, parts);
      return;
    }
    for (CopiedEvents part : parts) {
      writing.unlessRefused(
          idOf(part),
          () -> {
            reached.accumulate(write(store, source, part));
            return part.getAppend().getEventsCount();
          });
    }
  }

  private static String idOf(CopiedEvents part) {
    return part.getAppend().getPersistenceId();
  }

  private static Command.Builder copyOf(long source, List<CopiedEvents> parts) {
    return Command.newBuilder()
        .setCopyEvents(CopyEvents.newBuilder().setSource(source).addAllParts(parts));
  }

  /** Writes one part, and returns the time that the shard's offsets have reached. */
  static long write(StoreRecords store, long source, CopiedEvents part) {
    Reply reply = store.write(idOf(part), copyOf(source, List.of(part)));
    noteChanged(store, List.of(part));
    return reply.getClock();
  }

  private static void noteChanged(StoreRecords store, List<CopiedEvents> parts) {
    store.onChanged().accept(parts.stream().map(StoreAppender::idOf).distinct().toList());
  }
}
