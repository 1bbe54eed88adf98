package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.actors.spi.Pace;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Writes what is staged to a destination, in three steps: it checks all ids, writes the events in
 * the source's order, and writes the rest id by id. So an id that does not fit is refused before
 * any of it is written. A copy keeps no notes of how far it is: the highest sequence number in the
 * destination says where an id goes on.
 */
public final class Copy implements Closeable {
  private static final int MEMORY_BYTES = 16 << 20;

  private final Staging staging;
  private final Destination destination;
  private final Refusals refusals;
  private final Job job;
  private final StagedIds checked;
  private final DiskSorter missing;
  private final OrderedTasks tasks;
  private final LongAdder missingCount = new LongAdder();
  private final LongAdder histories = new LongAdder();
  private Runnable beforeEachWrite = () -> {};
  private long ids;

  /** Offsets of the source at which something must happen between two events. */
  public interface Marks {
    Marks NONE =
        new Marks() {
          @Override
          public boolean hasBefore(long offset) {
            return false;
          }

          @Override
          public void reach(long offset) {}
        };

    /** Returns whether a mark that was not reached yet is below this offset. */
    boolean hasBefore(long offset);

    /** Hears that all events below this offset are written, and no others. */
    void reach(long offset);
  }

  public Copy(Staging staging, Destination destination, Refusals refusals, Job job, Pace pace) {
    this(staging, destination, refusals, job, new OrderedTasks(pace));
  }

  /** Takes the tasks that do the work, and closes them in the end. */
  public Copy(
      Staging staging, Destination destination, Refusals refusals, Job job, OrderedTasks tasks) {
    this.tasks = tasks;
    this.staging = staging;
    this.destination = destination;
    this.refusals = refusals;
    this.job = job;
    this.checked = staging.newIds();
    this.missing = new DiskSorter(staging.directory(), MEMORY_BYTES);
  }

  /** Refuses the ids that do not fit, and finds the events that the destination lacks. */
  public void check() throws IOException {
    Counter done = new Counter(job::report, "comparing ids", 0);
    ids = forEach(staging.ids(), done, this::check);
  }

  private long forEach(StagedIds all, Counter done, Consumer<Entity> work) throws IOException {
    long count =
        all.drain(staged -> {
          String id = staged.getId();
          Entity entity = new Entity(staged, staging.spool());
          if (staged.hasHistory() && all != checked) {
            histories.increment();
          }
          tasks.add(() -> refusals.unlessRefused(id, () -> work.accept(entity)));
          done.count();
        });
    tasks.awaitAll();
    return count;
  }

  private void check(Entity entity) {
    long stored = destination.check(entity);
    if (refusals.has(entity.id())) {
      return;
    }
    History history = entity.history();
    long[] previous = {Math.max(stored, KeptEvents.goneTo(history))};
    long[] order = {0};
    entity
        .events(stored)
        .forEachOrdered(event -> {
          EventRecord.Builder record = event.toBuilder().setPrevious(previous[0]);

          previous[0] = Entity.numberOf(event);
          order[0] = Math.max(order[0], staging.orderOf(event));
          byte[] bytes = history.toBuilder().addEvents(record).build().toByteArray();
          staging.spool().sort(missing, order[0], bytes);
          missingCount.increment();
        });
    checked.add(
        entity.staged().setStored(stored).clearRowNumbers().clearRowOrders().clearRowTags());
  }

  /** Sets a check that may end {@link #write} by throwing. It runs often, and must not block. */
  public void beforeEachWrite(Runnable check) {
    beforeEachWrite = check;
  }

  /** Writes what was checked. */
  public Copied write() throws IOException {
    return write(Marks.NONE);
  }

  /** Writes what was checked, and stops at each mark. */
  public Copied write(Marks marks) throws IOException {
    job.beginChanges();
    Destination.Writing writing =
        new Destination.Writing(tasks, refusals, new LongAdder(), new LongAdder(), new LongAdder());
    Destination.Appender appender = destination.appender(writing);
    Counter events = new Counter(job::report, "writing events", missingCount.sum());
    missing.drain((order, value) -> {
      if (marks.hasBefore(order)) {
        appender.flush();
        tasks.awaitAll();
        marks.reach(order);
      }
      beforeEachWrite.run();
      History one = History.parseFrom(value);
      if (!refusals.has(one.getPersistenceId())) {
        appender.add(one, one.getEvents(0));
      }
      events.count();
    });
    appender.flush();
    tasks.awaitAll();
    if (marks.hasBefore(Long.MAX_VALUE)) {
      marks.reach(Long.MAX_VALUE);
    }
    long left = Math.max(0, ids - refusals.all().size());
    Counter done = new Counter(job::report, "writing snapshots, states and deletions", left);
    forEach(
        checked,
        done,
        entity -> {
          beforeEachWrite.run();
          destination.finish(entity, writing);
        });
    return new Copied(
        histories.sum(),
        writing.events().sum(),
        writing.snapshots().sum(),
        writing.states().sum(),
        refusals.all(),
        0,
        0,
        0,
        List.of());
  }

  @Override
  public void close() throws IOException {
    try (checked;
        missing) {
      tasks.close();
    }
  }
}
