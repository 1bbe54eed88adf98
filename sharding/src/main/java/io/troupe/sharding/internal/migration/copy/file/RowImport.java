package io.troupe.sharding.internal.migration.copy.file;

import io.troupe.actors.spi.Feature;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.migration.copy.core.Copy;
import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.store.StoreRows;
import io.troupe.sharding.internal.migration.export.StoreReader;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.ImportRows;
import io.troupe.sharding.internal.shard.machine.backup.LoadChecksum;
import io.troupe.sharding.internal.shard.machine.backup.RowRecords;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Imports the keys, sends and timers of a file, around the {@link Copy} of all else.
 *
 * <p>Sends and timers come first, for the ids of which the store has nothing, and are held back.
 * They are released when all else is written. So the store has the sends and timers of each id
 * whose last event it has, or has delivered them, and a repeated import adds none of those.
 *
 * <p>The sends and timers of all complete ids are confirmed before the first is released. A send
 * changes its receiver, whose id a repeated import may then refuse; that import still releases what
 * is confirmed.
 */
public final class RowImport implements Closeable {

  /** Tells lists of held sends and timers apart, whatever their numbers are. */
  private static final class Tally {
    private long count;
    private long sum;

    private void add(Delivery delivery) {
      Delivery content =
          Delivery.newBuilder()
              .setId(delivery.getId().toBuilder().clearNumber())
              .setCommand(delivery.getCommand())
              .setDue(delivery.getDue())
              .setHeld(delivery.getHeld())
              .setCall(delivery.getCall().toBuilder().clearGivenUp())
              .build();
      count++;
      sum += LoadChecksum.add(0, content.toByteString());
    }
  }

  /** The most bytes of one id's sends and timers that are sorted in memory. */
  private static final int SORTED_BYTES_OF_ID = 256 << 10;

  /** A shard writes each released command again, and a command may be large. */
  private static final int RELEASES_IN_WRITE = 32;

  private final Path directory;
  private final StoreRows store;
  private final Job job;
  private final Refusals refusals;

  /** The sends and timers, and a bare history or state for each id. */
  private final StagedRows deliveries;

  private final StagedRows keys;

  /** These two have one record for each id that has sends or timers. */
  private final StagedRows toConfirm;

  private final StagedRows toRelease;

  private final LongAdder sends = new LongAdder();
  private final LongAdder timers = new LongAdder();
  private final LongAdder storedKeys = new LongAdder();
  private final LongAdder leftOut = new LongAdder();
  private boolean hasDeliveries;

  /** The file's tally for the id whose sends and timers are being held. */
  private Tally inFile = new Tally();

  private @Nullable BackupRecord data;

  public RowImport(StoreRows store, Refusals refusals, Path directory, Job job) {
    this.directory = directory;
    this.store = store;
    this.job = job;
    this.refusals = refusals;
    this.deliveries = new StagedRows(directory);
    this.keys = new StagedRows(directory);
    this.toConfirm = new StagedRows(directory);
    this.toRelease = new StagedRows(directory);
  }

  /** Sees each record of the file. */
  public void add(BackupRecord record) throws IOException {
    if (RowRecords.needsLevel8(record) && !store.supports(Feature.KEYS_BY_NAME)) {
      throw Refusal.belowLevel8("the file");
    }
    if (record.hasReceipt()) {
      keys.add(record);
    } else if (record.hasDelivery()) {
      hasDeliveries = true;
      deliveries.add(record);
    } else if (record.hasHistory() && record.getHistory().getEventsCount() == 0) {
      deliveries.add(record);
    } else if (record.hasState()) {
      deliveries.add(
          record.toBuilder().setState(record.getState().toBuilder().clearState()).build());
    }
  }

  /** Returns whether the file has sends, timers or calls. */
  public boolean hasDeliveries() {
    return hasDeliveries;
  }

  /** Runs the import around the copy of events, snapshots, states and remembered entities. */
  public Copied run(StoreReader.Attempt<Copied> rest) throws IOException {
    if (hasDeliveries) {
      inTasks(
          deliveries,
          "holding outbox messages and timers",
          (id, batch, isLast) -> unlessRefused(id, hold(id, batch, isLast)));
    }
    Copied copied = rest.run();
    inTasks(keys, "writing keys", (id, batch, _) -> unlessRefused(id, () -> write(id, batch)));
    inTasks(
        toConfirm,
        "confirming outbox messages and timers",
        (id, _, _) -> unlessRefused(id, () -> confirm(id)));
    inTasks(toRelease, "releasing outbox messages and timers", (id, _, _) -> () -> release(id));
    return new Copied(
        copied.ids(),
        copied.events(),
        copied.snapshots(),
        copied.states(),
        refusals.all(),
        sends.sum(),
        timers.sum(),
        storedKeys.sum(),
        leftOut.sum() == 0
            ? List.of()
            : List.of(
                leftOut.sum()
                    + " outbox messages and timers of the file are left out: the store had the data"
                    + " of their entities already, so they wait there or have taken effect"));
  }

  private Runnable unlessRefused(String id, Runnable task) {
    return () -> refusals.unlessRefused(id, task);
  }

  private interface Work {
    /** Runs on the caller's thread, and returns what is left for a task. */
    Runnable prepare(String id, List<BackupRecord> batch, boolean isLastOfId);
  }

  private void inTasks(StagedRows rows, String step, Work work) throws IOException {
    if (rows.count() == 0) {
      return;
    }
    Counter done = new Counter(job::report, step, rows.count());
    try (OrderedTasks tasks = new OrderedTasks(store.records().pace())) {
      rows.drain((id, batch, isLastOfId) -> {
        Runnable task = work.prepare(id, batch, isLastOfId);
        long bytes = batch.stream().mapToLong(BackupRecord::getSerializedSize).sum();
        tasks.add(Set.of(id), bytes, task);
        batch.forEach(record -> done.count());
      });
      tasks.awaitAll();
    }
  }

  private Runnable hold(String id, List<BackupRecord> batch, boolean isLastOfId) {
    ImportRows.Builder step = ImportRows.newBuilder();
    for (BackupRecord record : batch) {
      if (record.hasDelivery()) {
        Delivery held = record.getDelivery().toBuilder().setHeld(inFile.count + 1).build();
        inFile.add(held);
        step.addToHold(held);
      } else if (data == null) {
        data = record;
      }
    }
    Tally wanted = inFile;
    BackupRecord known = data;
    boolean compares = isLastOfId && wanted.count > 0;
    if (isLastOfId) {
      inFile = new Tally();
      data = null;
    }
    if (compares && known != null) {
      noteOwner(known);
    }
    return () -> {
      if (known == null) {
        throw new RefusedIdException(
            "its history or state must stand before its outbox messages and timers");
      } else if (step.getToHoldCount() > 0) {
        store.write(id, step);
      }
      if (compares) {
        compare(id, known, wanted);
      }
    };
  }

  private void noteOwner(BackupRecord owner) {
    try {
      toConfirm.add(owner);
      toRelease.add(owner);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An id may get events or a state only if just the file's sends and timers are held for it. */
  private void compare(String id, BackupRecord known, Tally wanted) {
    Tally held = new Tally();
    store.read(id, page -> page.stream().filter(it -> it.getHeld() != 0).forEach(held::add));
    if (held.count == wanted.count && held.sum == wanted.sum) {
      return;
    } else if (known.hasState()
        ? store.records().state(id).isPresent()
        : store.records().describe(id).getNewest() >= known.getHistory().getHighest()) {
      leftOut.add(Math.max(0, wanted.count - held.count));
      return;
    }
    throw new RefusedIdException(
        held.count == 0
            ? "the store has some of its events, so it cannot be told which of its outbox messages"
                + " and timers have taken effect"
            : "the store holds other outbox messages or timers for it, of an import that has not"
                + " ended, or the file has a timer twice: drop those that `troupe entity TYPE ID`"
                + " shows, and import again");
  }

  private void write(String id, List<BackupRecord> receipts) {
    ImportRows.Builder step = ImportRows.newBuilder();
    for (BackupRecord record : receipts) {
      SavedReceipt saved = record.getReceipt();
      step.addKeysBuilder().setKey(saved.getKey().getGiven()).setReceipt(saved.getReceipt());
    }
    storedKeys.add(store.write(id, step));
  }

  private void confirm(String id) {
    forHeld(
        id,
        held -> {
          List<DeliveryId> names = held.stream().map(Delivery::getId).toList();
          store.write(id, ImportRows.newBuilder().addAllToConfirm(names));
        });
  }

  /** The store has timers by name. An overdue one fires at once, so the earliest must go first. */
  private void release(String id) {
    try (DiskSorter byTime = new DiskSorter(directory, SORTED_BYTES_OF_ID)) {
      forHeld(id, held -> addConfirmed(held, byTime));
      List<DeliveryId> batch = new ArrayList<>();
      byTime.drain((time, value) -> {
        batch.add(DeliveryId.parseFrom(value));
        if (batch.size() == RELEASES_IN_WRITE) {
          releaseBatch(id, batch);
        }
      });
      releaseBatch(id, batch);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends come first, and keep their order. */
  private static void addConfirmed(List<Delivery> held, DiskSorter byTime) {
    try {
      for (Delivery delivery : held) {
        if (delivery.getConfirmed() != 0) {
          DeliveryId name = delivery.getId();
          byTime.add(name.hasTimer() ? delivery.getDue() : Long.MIN_VALUE, name.toByteArray());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void releaseBatch(String id, List<DeliveryId> batch) {
    if (!batch.isEmpty()) {
      store.write(id, ImportRows.newBuilder().addAllToRelease(batch));
      batch.forEach(released -> (released.hasTimer() ? timers : sends).increment());
      batch.clear();
    }
  }

  /** Visits the sends and timers that are held back for an id, a page at a time. */
  private void forHeld(String id, Consumer<List<Delivery>> visitor) {
    store.read(
        id,
        page -> {
          List<Delivery> held = page.stream().filter(it -> it.getHeld() != 0).toList();
          if (!held.isEmpty()) {
            visitor.accept(held);
          }
        });
  }

  @Override
  public void close() throws IOException {
    try (deliveries;
        keys;
        toConfirm) {
      toRelease.close();
    }
  }
}
