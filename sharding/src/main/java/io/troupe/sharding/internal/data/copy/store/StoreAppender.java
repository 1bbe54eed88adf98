package io.troupe.sharding.internal.data.copy.store;

import io.troupe.sharding.internal.common.NodeRun;
import io.troupe.sharding.internal.data.copy.core.Destination;
import io.troupe.sharding.internal.data.copy.core.OrderedTasks;
import io.troupe.sharding.internal.data.copy.core.Refusals;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to the running store, those of many ids in one command. Each event gets the next
 * tick of one clock, and each shard gets its events in that order. So offsets keep the order of the
 * events across shards, unless other writes or live queries move them meanwhile, or the copy is
 * interrupted.
 */
public final class StoreAppender implements Destination.Appender {
  private static final int BYTES_IN_COMMAND = 48 << 10;

  /** Bounds the events that wait for their command, in all shards together. */
  private static final int MAX_WAITING_BYTES = 1 << 20;

  /** An entity that recovers between a claim and the write needs another claim. */
  private static final int MAX_CLAIMS = 3;

  private static final class Batch {
    private final List<CopiedEvents.Builder> parts = new ArrayList<>();
    private long bytes;
  }

  private final StoreRecords store;
  private final NodeRun run;
  private final long source;
  private final OrderedTasks tasks;
  private final Refusals refusals;
  private final LongAdder written;
  private final Map<Integer, Batch> batches = new HashMap<>();
  private long waitingBytes;
  private long clock;

  /** The part that has got the last event. */
  private CopiedEvents.@Nullable Builder last;

  StoreAppender(
      StoreRecords store,
      NodeRun run,
      long source,
      OrderedTasks tasks,
      Refusals refusals,
      LongAdder written) {
    this.store = store;
    this.run = run;
    this.source = source;
    this.tasks = tasks;
    this.refusals = refusals;
    this.written = written;
  }

  @Override
  public void add(History history, EventRecord event) {
    String id = history.getPersistenceId();
    int shard = store.shards().numberOf(id);
    int bytes = event.getSerializedSize() + id.length();
    if (batches.containsKey(shard) && batches.get(shard).bytes + bytes > BYTES_IN_COMMAND) {
      end(shard);
    }
    if (waitingBytes > MAX_WAITING_BYTES) {
      flush();
    }
    Batch batch = batches.computeIfAbsent(shard, number -> new Batch());
    clock++;
    if (last == null
        || !last.getAppendOrBuilder().getPersistenceId().equals(id)
        || !last.getAppendOrBuilder().getWriter().equals(event.getWriter())) {
      clock = Math.max(clock, run.currentMicros());
      last = begin(id, event.getPrevious(), history);
      last.getAppendBuilder().setWriter(event.getWriter()).setClock(clock);
      batch.parts.add(last);
    }
    last.getAppendBuilder().addEvents(event.getEvent());
    batch.bytes += bytes;
    waitingBytes += bytes;
  }

  static CopiedEvents.Builder begin(String id, long after, History history) {
    return CopiedEvents.newBuilder()
        .setFollowsDeleted(after > 0 && after == history.getDeletedTo())
        .setAppend(Append.newBuilder().setPersistenceId(id).setAfter(after));
  }

  @Override
  public void flush() {
    List.copyOf(batches.keySet()).forEach(this::end);
  }

  private void end(int shard) {
    Batch batch = Objects.requireNonNull(batches.remove(shard));
    List<CopiedEvents> parts = batch.parts.stream().map(CopiedEvents.Builder::build).toList();
    waitingBytes -= batch.bytes;
    last = null;
    tasks.add(List.of(shard), batch.bytes, () -> write(parts));
  }

  /** If the shard refuses the parts together, they are sent one by one, to find the cause. */
  private void write(List<CopiedEvents> parts) {
    if (storesCopies(store) && !copy(store, source, parts).hasRefused()) {
      parts.forEach(part -> written.add(part.getAppend().getEventsCount()));
      return;
    }
    for (CopiedEvents part : parts) {
      refusals.unlessRefused(
          part.getAppend().getPersistenceId(),
          () -> {
            write(store, run, source, part);
            written.add(part.getAppend().getEventsCount());
          });
    }
  }

  /** The command that copies events came with the level of rows. */
  public static boolean storesCopies(StoreRecords store) {
    return store.shards().all().get(0).storesRows();
  }

  private static Reply copy(StoreRecords store, long source, List<CopiedEvents> parts) {
    return store.tryWrite(
        parts.get(0).getAppend().getPersistenceId(),
        Command.newBuilder()
            .setCopyEvents(CopyEvents.newBuilder().setSource(source).addAllParts(parts)));
  }

  /** Writes one part. Below level 3, that takes the commands of the journal plugin. */
  static void write(StoreRecords store, NodeRun run, long source, CopiedEvents part) {
    if (storesCopies(store)) {
      StoreRecords.require(copy(store, source, List.of(part)));
      return;
    }
    Append append = part.getAppend().toBuilder().setRun(run.id()).build();
    String id = append.getPersistenceId();
    if (part.getFollowsDeleted() && store.describe(id).getNewest() == 0) {
      DeleteEvents.Builder start =
          DeleteEvents.newBuilder().setPersistenceId(id).setTo(append.getAfter()).setIsStart(true);
      store.write(id, Command.newBuilder().setDeleteEvents(start));
    }
    if (append.getEventsCount() > 0) {
      appendWithClaim(store, run, append);
    }
  }

  /** Claims the id only if an actor has recovered it, and has stored nothing afterwards. */
  private static void appendWithClaim(StoreRecords store, NodeRun run, Append append) {
    String id = append.getPersistenceId();
    Reply reply = store.tryWrite(id, Command.newBuilder().setAppend(append));
    for (int claims = 0;
        reply.hasRefused()
            && claims < MAX_CLAIMS
            && store.describe(id).getNewest() == append.getAfter();
        claims++) {
      Claim.Builder claim =
          Claim.newBuilder().setPersistenceId(id).setClaim(run.newRequest()).setRun(run.id());
      store.write(id, Command.newBuilder().setClaim(claim));
      reply = store.tryWrite(id, Command.newBuilder().setAppend(append));
    }
    StoreRecords.require(reply);
  }
}
