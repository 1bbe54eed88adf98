package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.migration.tables.DatabaseFailure;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells a failure that concerns one id from one of the whole plugin. Plugins put the writes of
 * several ids into one transaction, so a call that has failed is repeated while no other runs. If
 * it fails again although the plugin answers otherwise, its id is refused. Thread-safe.
 */
public final class PluginCalls {
  /** An id that is asked for only to see whether a plugin answers. */
  public static final String PROBE = "troupe-copy-probe";

  private final ReadWriteLock turns = new ReentrantReadWriteLock();

  /**
   * Makes a call for one id.
   *
   * @param call gets whether it is the repetition
   * @param probe throws if the plugin has failed as a whole
   */
  public <T> T run(Function<Boolean, T> call, Runnable probe) {
    try {
      return holding(turns.readLock(), () -> call.apply(false));
    } catch (RefusedIdException | CancellationException | Refusal known) {
      throw known;
    } catch (RuntimeException failure) {
      return holding(turns.writeLock(), () -> alone(call, probe));
    }
  }

  /** Probes a journal. Some journals keep each id that they are asked for, so that comes last. */
  public static void probe(String id, Consumer<String> askJournal) {
    try {
      askJournal.accept(id);
    } catch (RuntimeException mayBeOfId) {
      askJournal.accept(PROBE);
    }
  }

  private static <T> T alone(Function<Boolean, T> call, Runnable probe) {
    probe.run();
    try {
      return call.apply(true);
    } catch (RefusedIdException | CancellationException known) {
      throw known;
    } catch (RuntimeException failure) {
      if (failure instanceof DatabaseFailure it && !it.is(DatabaseFailure.Cause.ROW)) {
        throw failure; // such as a database that is read-only for a while
      }
      probe.run();
      throw new RefusedIdException("the plugin fails for it: " + Job.reasonOf(failure));
    }
  }

  private static <T> T holding(Lock lock, Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
