package io.troupe.persistence.commit;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.Puts;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.apache.pekko.dispatch.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.Future;
import scala.concurrent.Promise;

/**
 * Makes the writes of many actors durable with few syncs. What arrives during one sync forms the
 * next batch; there is no timer. Under load a batch has many writes, and a single write does not
 * wait.
 *
 * <p>A batch takes writes up to a number of bytes. The queue is bounded in bytes and entries, and
 * refuses a write that does not fit.
 *
 * <p>A write or fsync that fails is final: all queued and later writes fail until the store is
 * opened again. The operating system may have dropped the pages, and would report the next fsync as
 * a success.
 *
 * <p>Threads: any may call {@link #append} and {@link #pending}, which never wait for the disk.
 */
public final class GroupCommit {
  private static final boolean HAS_RECORDER = ModuleLayer.boot().findModule("jdk.jfr").isPresent();
  private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);
  private static final Future<Boolean> DONE = Futures.successful(true);

  /** With fewer writes in the last batch, the next begins at once. */
  private static final int MANY_WRITES = 4;

  /** The next batch waits for its writes for so many times as long as the last took. */
  private static final int GATHER_FACTOR = 2;

  private static final long MAX_GATHER_NANOS = 3_000_000;

  private final Log log;
  private final JournalSettings settings;
  private final String name;
  private final Thread writer;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition work = lock.newCondition();
  private final ArrayDeque<Batch> queue = new ArrayDeque<>();
  private @Nullable Batch underWay;
  private long queuedBytes;
  private int queuedEntries;
  private int queuedWrites;

  /** The writer thread is not woken for fewer writes. */
  private int expectedWrites = 1;

  private int lastWrites;
  private long lastNanos;
  private LongConsumer onSync = nanos -> {};
  private Executor wakes = Runnable::run;
  private boolean isWakeDue;
  private volatile JournalException.@Nullable Unavailable failure;
  private boolean closing;

  /** The log that takes the batches. */
  interface Log {
    /**
     * Appends changes, which are durable and can be read when this returns.
     *
     * @param entries how many entries the changes have
     * @param logBytes how many bytes they take in the log
     */
    void append(List<Puts> changes, int entries, long logBytes) throws IOException;
  }

  GroupCommit(Log log, JournalSettings settings) {
    this.log = log;
    this.settings = settings;
    this.name = settings.directory().toString();
    this.writer = new Thread(this::commitBatches, "troupe-journal-" + settings.directory());
    writer.setDaemon(true);
  }

  /** Sets who is told how many nanoseconds each batch took. Call it before {@link #start}. */
  public void onSync(LongConsumer listener) {
    onSync = listener;
  }

  /**
   * Sets who wakes the writer thread. It may wait a moment for that, so that writes which come
   * together share a batch. Call it before {@link #start}.
   */
  public void wakeBy(Executor executor) {
    wakes = executor;
  }

  public void start() {
    writer.start();
  }

  /**
   * Queues the changes for the next batch.
   *
   * @return completes when they are durable and can be read; fails if that is unknown. The futures
   *     of several calls complete in the order of the calls
   * @throws JournalException if they are refused; nothing is queued then
   */
  public Future<Boolean> append(Puts puts) {
    lock.lock();
    try {
      refuseIfUnavailable();
      refuseIfOverloaded(puts);
      Batch batch = queue.peekLast();
      if (batch == null || batch.bytes + puts.bytes() > settings.maxBatchBytes()) {
        batch = new Batch();
        queue.addLast(batch);
      }
      batch.add(puts);
      queuedBytes += puts.bytes();
      queuedEntries += puts.size();
      queuedWrites++;
      if (underWay == null && isWorthASync() && !isWakeDue) {
        isWakeDue = true;
        wakes.execute(this::wake);
      }
      return batch.done.future();
    } finally {
      lock.unlock();
    }
  }

  private void wake() {
    lock.lock();
    try {
      isWakeDue = false;
      work.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Completes when all that was appended before is durable, and can be read. */
  public Future<Boolean> pending() {
    lock.lock();
    try {
      refuseIfUnavailable();
      Batch last = queue.isEmpty() ? underWay : queue.peekLast();
      return last == null ? DONE : last.done.future();
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether a write has failed: no other one will succeed. */
  public boolean hasFailed() {
    return failure != null;
  }

  /** Commits what is queued and ends the writer thread. */
  public void close() {
    lock.lock();
    try {
      closing = true;
      work.signal();
    } finally {
      lock.unlock();
    }
    boolean interrupted = false;
    while (writer.isAlive()) {
      try {
        writer.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void refuseIfUnavailable() {
    if (failure != null) {
      throw new JournalException.Unavailable(String.valueOf(failure.getMessage()), failure);
    }
    if (closing) {
      throw new JournalException.Unavailable(
          "journal " + settings.directory() + " is closed; nothing was written");
    }
  }

  private void refuseIfOverloaded(Puts puts) {
    boolean bytes = queuedBytes + puts.bytes() > settings.maxQueuedBytes();
    if (bytes || queuedEntries + puts.size() > settings.maxQueuedEvents()) {
      throw new JournalException.Overloaded(
          String.format(
              "journal %s: %d bytes in %d entries are not yet durable, and a write of %d bytes in"
                  + " %d entries would exceed %s; nothing of it was written. Send less at once, or"
                  + " raise that limit",
              settings.directory(),
              queuedBytes,
              queuedEntries,
              puts.bytes(),
              puts.size(),
              bytes ? "max-queued-bytes" : "max-queued-events"));
    }
    JournalSettings.InHeap room = settings.inHeap();
    if (queuedBytes >= room.queuedBytes() || queuedEntries >= room.queuedEvents()) {
      throw new JournalException.Overloaded(
          String.format(
              "journal %s: %d bytes in %d entries are not yet durable, and the heap has no room for"
                  + " a further write; nothing of it was written. Send less at once, raise -Xmx, or"
                  + " set max-queued-bytes and max-queued-events",
              settings.directory(), queuedBytes, queuedEntries));
    }
  }

  private void commitBatches() {
    for (Batch batch = next(); batch != null; batch = next()) {
      Runnable recordEnd =
          HAS_RECORDER ? CommitEvent.begin(name, batch.entries, batch.bytes) : () -> {};
      long beganNanos = System.nanoTime();
      try {
        log.append(batch.changes, batch.entries, batch.logBytes);
        recordEnd.run();
        lastNanos = System.nanoTime() - beganNanos;
        onSync.accept(lastNanos);
        makeRoomFor(batch);
        batch.done.success(true);
      } catch (Throwable e) {
        fail(batch, e);
      }
    }
  }

  /** Takes a durable batch out of the bounds, before its writers learn of it and write more. */
  private void makeRoomFor(Batch durable) {
    lock.lock();
    try {
      queuedBytes -= durable.bytes;
      queuedEntries -= durable.entries;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Batch next() {
    lock.lock();
    try {
      underWay = null;
      while (queue.isEmpty() && !closing) {
        work.awaitUninterruptibly();
      }
      awaitAsManyAsBefore();
      underWay = queue.pollFirst();
      lastWrites = underWay == null ? 0 : underWay.changes.size();
      queuedWrites -= lastWrites;
      return underWay;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits a moment for as many writes as the last batch had. Whoever had a write in it has just
   * been answered, and often writes again at once. A sync costs the CPU as much for one write as
   * for many.
   */
  private void awaitAsManyAsBefore() {
    if (lastWrites < MANY_WRITES) {
      return;
    }
    expectedWrites = lastWrites;
    long left = Math.min(MAX_GATHER_NANOS, GATHER_FACTOR * lastNanos);
    try {
      while (!isWorthASync() && left > 0 && !closing) {
        left = work.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      expectedWrites = 1;
    }
  }

  /** Returns whether there are as many writes as are expected, or no more fit into the batch. */
  private boolean isWorthASync() {
    return queuedWrites >= expectedWrites || queue.size() > 1;
  }

  private void fail(Batch failed, Throwable cause) {
    JournalException.Unavailable error =
        new JournalException.Unavailable(
            String.format(
                "journal %s failed to write (%s): whether the last writes are stored is unknown."
                    + " Check the disk. The journal refuses writes until it is reopened, which is"
                    + " tried on its next use",
                settings.directory(), cause),
            cause);
    LOG.error(error.getMessage(), cause);
    List<Batch> abandoned;
    lock.lock();
    try {
      failure = error;
      abandoned = List.copyOf(queue);
      queue.clear();
    } finally {
      lock.unlock();
    }
    failed.done.failure(error);
    abandoned.forEach(batch -> batch.done.failure(error));
  }

  private static final class Batch {
    private final List<Puts> changes = new ArrayList<>();
    private final Promise<Boolean> done = Futures.promise();
    private long bytes;
    private long logBytes;
    private int entries;

    void add(Puts puts) {
      changes.add(puts);
      bytes += puts.bytes();
      logBytes += puts.logBytes();
      entries += puts.size();
    }
  }
}
