package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;

/**
 * Cancels the stages that the functions of calls have returned, once no call on this node can use
 * them. A function may return one stage to several attempts or calls, and only a next attempt shows
 * whether it does. So a stage that has timed out waits for the next attempt of its call, unless the
 * function has shown that each attempt has a stage of its own. A cancellation runs users' code, on
 * a thread of calls and outside the lock. Thread-safe.
 */
final class CallStages {
  /** A next attempt may be so late. It never comes if the shard has another leader by then. */
  private static final Duration LATENESS = Duration.ofMinutes(1);

  /** A scheduler refuses a delay of many months. */
  private static final Duration LONGEST_WAIT = Duration.ofDays(1);

  /** So many stages of a kind may wait for their next attempts. */
  private static final int MAX_WAITING = 10_000;

  /** The use of stages that a function has shown on this node. */
  private enum Sharing {
    UNKNOWN,
    /** An attempt has not got the incomplete stage of the attempt before it. */
    OWN_STAGES,
    /** An incomplete stage was returned twice. This outweighs all later evidence. */
    SHARED_STAGES
  }

  /** The holds of one kind of call. */
  private static final class Kind {
    /** Those that wait for a next attempt, the oldest first. */
    private final Set<Hold> waiting = new LinkedHashSet<>();

    private Sharing sharing = Sharing.UNKNOWN;

    /** Whether a thread cancels the waiting stages that are unwanted. */
    private boolean isSweeping;
  }

  private final Executor threads;
  private final BiFunction<Duration, Runnable, Cancellable> scheduler;
  private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

  // Guarded by this, as are the fields of kinds and holds. A hold is here while its attempt has a
  // turn, or while it waits.
  private final Map<Long, Hold> byCall = new HashMap<>();
  private final IdentityHashMap<CompletionStage<?>, Integer> holdCounts = new IdentityHashMap<>();

  CallStages(Executor threads, BiFunction<Duration, Runnable, Cancellable> scheduler) {
    this.threads = threads;
    this.scheduler = scheduler;
  }

  /** Returns the hold of a new attempt, which has no stage yet. */
  Hold newHold(Delivery call) {
    return new Hold(
        call.getId().getNumber(),
        kinds.computeIfAbsent(call.getCall().getKind(), any -> new Kind()));
  }

  /** Has the stage of a call released soon. Runs no users' code. */
  void callEnded(long number) {
    Hold hold;
    synchronized (this) {
      hold = byCall.get(number);
    }
    if (hold != null) {
      hold.cancelSoon();
    }
  }

  /** One attempt's claim on the stage that its function has returned. */
  final class Hold {
    private final long call;
    private final Kind kind;
    private @Nullable CompletionStage<?> stage;
    private boolean isComplete;
    private boolean isUnwanted;

    // Set at the timeout.
    private @Nullable Duration pause;
    private @Nullable Cancellable expiry;

    private Hold(long call, Kind kind) {
      this.call = call;
      this.kind = kind;
    }

    /**
     * Takes the place of the call's earlier hold. Runs users' code.
     *
     * @param returned null if the function has thrown
     */
    @SuppressWarnings("ReferenceEquality") // asks whether the stage is shared
    void take(@Nullable CompletionStage<?> returned) {
      List<CompletionStage<?>> unused = new ArrayList<>();
      synchronized (CallStages.this) {
        Hold earlier = byCall.get(call);
        if (returned != null && !isComplete) {
          stage = returned;
          byCall.put(call, this);
          if (holdCounts.merge(returned, 1, Integer::sum) > 1) {
            kind.sharing = Sharing.SHARED_STAGES;
          }
        }
        if (earlier != null) {
          boolean isOther = earlier.stage != returned;
          earlier.drop(unused);
          if (isOther && kind.sharing == Sharing.UNKNOWN) {
            kind.sharing = Sharing.OWN_STAGES;
            List.copyOf(kind.waiting).forEach(hold -> hold.drop(unused));
          }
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

    /**
     * Has {@link #release} keep the stage, if the function may return it again.
     *
     * @param pause the time until the next attempt is due
     */
    void keepForNextAttempt(Duration pause) {
      synchronized (CallStages.this) {
        this.pause = pause.compareTo(LONGEST_WAIT) < 0 ? pause : LONGEST_WAIT;
      }
    }

    /** The attempt is aborted. Runs users' code. */
    void release() {
      List<CompletionStage<?>> unused = new ArrayList<>();
      synchronized (CallStages.this) {
        if (pause == null || isUnwanted || stage == null || kind.sharing == Sharing.OWN_STAGES) {
          drop(unused);
        } else {
          kind.waiting.add(this);
          expiry = scheduler.apply(pause.plus(LATENESS), this::expire);
          if (kind.waiting.size() > MAX_WAITING) {
            Hold oldest = kind.waiting.iterator().next();
            oldest.drop(oldest.mayBeAskedFor() ? new ArrayList<>() : unused);
          }
        }
      }
      cancel(unused);
    }

    /** Such a stage is forgotten without a cancellation, which would fail its call for good. */
    private boolean mayBeAskedFor() {
      return kind.sharing == Sharing.SHARED_STAGES && !isUnwanted;
    }

    private void expire() {
      synchronized (CallStages.this) {
        if (mayBeAskedFor()) {
          drop(new ArrayList<>());
        }
      }
      cancelSoon();
    }

    /** One thread serves a kind, so a cancellation that blocks cannot use up the threads. */
    private void cancelSoon() {
      synchronized (CallStages.this) {
        isUnwanted = true;
        if (!kind.waiting.contains(this) || kind.isSweeping) {
          return;
        }
        kind.isSweeping = true;
      }
      try {
        threads.execute(() -> sweep(kind));
      } catch (RejectedExecutionException | OutOfMemoryError noThread) {
        synchronized (CallStages.this) {
          kind.isSweeping = false; // the next sweep finds this hold
        }
      }
    }

    /** Forgets the stage, and adds it to a list if no other call holds it. */
    private void drop(List<CompletionStage<?>> unused) {
      if (stage == null) {
        return;
      }
      if (holdCounts.computeIfPresent(stage, (same, count) -> count == 1 ? null : count - 1)
          == null) {
        unused.add(stage);
      }
      stage = null;
      byCall.remove(call, this);
      kind.waiting.remove(this);
      if (expiry != null) {
        expiry.cancel();
      }
    }
  }

  private void sweep(Kind kind) {
    boolean goesOn = true;
    while (goesOn) {
      List<CompletionStage<?>> unused = new ArrayList<>();
      synchronized (this) {
        kind.waiting.stream().filter(it -> it.isUnwanted).toList().forEach(it -> it.drop(unused));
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
      } catch (Throwable thrown) {
        // Not every stage can be cancelled. Its result is ignored all the same.
      }
    }
  }
}
