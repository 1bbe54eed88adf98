package io.troupe.actors.internal.common;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The callers whose requests an actor has not answered, within their bounds. They are linked to
 * each other, so that one comes and goes without a search. Thread-safe.
 */
final class WaitingCallers<O> {
  /** The result of {@link #add}. */
  enum Admission {
    ADMITTED,
    BEYOND_BOUNDS,
    BEYOND_BUDGET
  }

  private final Callers.Bounds bounds;
  private final ByteBudget budget;
  private @Nullable Caller<O> oldest;
  private @Nullable Caller<O> newest;
  private int requests;
  private long bytes;

  /**
   * @param budget of the whole node
   */
  WaitingCallers(Callers.Bounds bounds, ByteBudget budget) {
    this.bounds = bounds;
    this.budget = budget;
  }

  /** Adds a caller if there is room for its request. */
  synchronized Admission add(Caller<O> caller) {
    long size = caller.sizeBytes();
    if (requests >= bounds.maxRequests() || bytes + size > bounds.maxBytes()) {
      return Admission.BEYOND_BOUNDS;
    }
    long heldBytes = bytes + (long) requests * Callers.REQUEST_BYTES;
    if (!budget.take(size + Callers.REQUEST_BYTES, heldBytes)) {
      return Admission.BEYOND_BUDGET;
    }
    requests++;
    bytes += size;
    caller.older = newest;
    if (newest == null) {
      oldest = caller;
    } else {
      newest.newer = caller;
    }
    newest = caller;
    return Admission.ADMITTED;
  }

  /** Removes a caller, and returns whether it is still to be told an outcome. */
  synchronized boolean remove(Caller<O> caller) {
    if (caller.hasLeft) {
      return false;
    }
    caller.hasLeft = true;
    unlink(caller);
    makeRoom(caller.sizeBytes());
    return !caller.isTold;
  }

  private void unlink(Caller<O> caller) {
    if (caller.older == null) {
      oldest = caller.newer;
    } else {
      caller.older.newer = caller.newer;
    }
    if (caller.newer == null) {
      newest = caller.older;
    } else {
      caller.newer.older = caller.older;
    }
    caller.older = null;
    caller.newer = null;
  }

  private void makeRoom(long size) {
    requests--;
    bytes -= size;
    budget.giveBack(size + Callers.REQUEST_BYTES);
  }

  synchronized int size() {
    return requests;
  }

  /** Returns those who asked before a time and were not told yet. They stay, and count as told. */
  synchronized List<Caller<O>> takeLate(long deadlineNanos) {
    List<Caller<O>> late = new ArrayList<>();
    for (Caller<O> caller = oldest; caller != null; caller = caller.newer) {
      if (!caller.isTold && caller.askedNanos() - deadlineNanos < 0) {
        caller.isTold = true;
        late.add(caller);
      }
    }
    return late;
  }

  synchronized List<Caller<O>> all() {
    List<Caller<O>> all = new ArrayList<>(requests);
    for (Caller<O> caller = oldest; caller != null; caller = caller.newer) {
      all.add(caller);
    }
    return all;
  }
}
