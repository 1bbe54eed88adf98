package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Delivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Cancels the stages that the functions of calls have returned. A stage is cancelled when its call
 * ends, or when the call's next attempt returns another stage, unless another call holds it.
 * Nothing else cancels a stage, as a function that returned it again would fail its call for good.
 * A cancellation runs users' code, on a thread of calls and outside the lock. Thread-safe.
 */
final class CallStages {
  /**
   * So many calls of a kind may hold a stage between two attempts. The oldest is then forgotten.
   */
  private static final int MAX_WAITING = 10_000;

  /** The holds of one kind of call. */
  private static final class Kind {
    /** Those that wait for a next attempt, the oldest first. */
    private final SequencedSet<Hold> waiting = new LinkedHashSet<>();

    /** Whether a thread cancels the waiting stages of calls that have ended. */
    private boolean isSweeping;
  }

  private final Executor threads;
  private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

  // Guarded by this, as are the fields of kinds and holds. A hold is here while it has a stage.
  private final Map<Long, Hold> byCall = new HashMap<>();
  private final IdentityHashMap<CompletionStage<?>, Integer> holdCounts = new IdentityHashMap<>();

  CallStages(Executor threads) {
    this.threads = threads;
  }

  /** Returns the hold of a new attempt, which has no stage yet. */
  Hold newHold(Delivery call) {
    return new Hold(
        call.getId().getNumber(), kinds.computeIfAbsent(call.getCall().getKind(), _ -> new Kind()));
  }

  /** Has the stage of a call released soon. Runs no users' code. */
  void callEnded(long number) {
    Hold hold;
    synchronized (this) {
      hold = byCall.get(number);
    }
    if (hold != null) {
      hold.callEnded();
    }
  }

  /** One attempt's claim on the stage that its function has returned. */
  final class Hold {
    private final long call;
    private final Kind kind;
    private @Nullable CompletionStage<?> stage;
    private boolean isComplete;
    private boolean isKept;
    private boolean hasCallEnded;

    private Hold(long call, Kind kind) {
      this.call = call;
      this.kind = kind;
    }

    /**
     * Takes the place of the call's earlier hold. Runs users' code.
     *
     * @param returned null if the function has thrown
     */
    void take(@Nullable CompletionStage<?> returned) {
      List<CompletionStage<?>> unused = new ArrayList<>();
      synchronized (CallStages.this) {
        Hold earlier = byCall.get(call);
        if (returned != null && !isComplete) {
          stage = returned;
          byCall.put(call, this);
          holdCounts.merge(returned, 1, Integer::sum);
        }
        if (earlier != null) {
          earlier.drop(unused);
        }
      }
      cancel(unused);
    }

    void stageCompleted() {
      synchronized (CallStages.this) {
        isComplete = true;
        drop(new ArrayList<>());
      }
    }

    /** Has {@link #release} keep the stage, as the function may return it again. */
    void keepForNextAttempt() {
      synchronized (CallStages.this) {
        isKept = true;
      }
    }

    /** The attempt is aborted. Runs users' code. */
    void release() {
      List<CompletionStage<?>> unused = new ArrayList<>();
      synchronized (CallStages.this) {
        if (!isKept || hasCallEnded || stage == null) {
          drop(unused);
        } else {
          kind.waiting.add(this);
          if (kind.waiting.size() > MAX_WAITING) {
            kind.waiting.getFirst().drop(new ArrayList<>());
          }
        }
      }
      cancel(unused);
    }

    /**
     * Has the stage released soon, or when its attempt is aborted. One thread serves a kind, so a
     * cancellation that blocks cannot use up the threads.
     */
    void callEnded() {
      synchronized (CallStages.this) {
        hasCallEnded = true;
        if (!kind.waiting.contains(this) || kind.isSweeping) {
          return;
        }
        kind.isSweeping = true;
      }
      try {
        threads.execute(() -> sweep(kind));
      } catch (RejectedExecutionException | OutOfMemoryError _) {
        synchronized (CallStages.this) {
          kind.isSweeping = false; // there is no thread, and the next sweep finds this hold
        }
      }
    }

    /** Forgets the stage, and adds it to a list if no other call holds it. */
    private void drop(List<CompletionStage<?>> unused) {
      if (stage == null) {
        return;
      }
      if (holdCounts.computeIfPresent(stage, (_, count) -> count == 1 ? null : count - 1) == null) {
        unused.add(stage);
      }
      stage = null;
      byCall.remove(call, this);
      kind.waiting.remove(this);
    }
  }

  private void sweep(Kind kind) {
    boolean goesOn = true;
    while (goesOn) {
      List<CompletionStage<?>> unused = new ArrayList<>();
      synchronized (this) {
        kind.waiting.stream().filter(it -> it.hasCallEnded).toList().forEach(it -> it.drop(unused));
        goesOn = !unused.isEmpty();
        kind.isSweeping = goesOn;
      }
      cancel(unused);
    }
  }

  private static void cancel(List<CompletionStage<?>> stages) {
    for (CompletionStage<?> stage : stages) {
      try {
        stage.toCompletableFuture().cancel(true);
      } catch (Throwable _) {
        // Not every stage can be cancelled. Its result is ignored all the same.
      }
    }
  }
}
