package io.troupe.simulator.actors;

import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.spi.StoreListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Another system, which honours keys: it acts on a call once, or declines it for good. At random it
 * is slow, fails before or after it has acted, names a pause, or never answers. It outlives a
 * restore, and checks the keys (I81), the leaders (I86) and the attempts that a node has under way
 * (I85).
 */
final class CallProvider {
  /** A scheduler may end an attempt so much before its timeout. */
  private static final Duration TICK = Duration.ofMillis(20);

  /**
   * @param timeoutsBefore those that the process had counted for the kind when the attempt began
   */
  private record Attempt(
      CallRecord call, NodeProcess process, long timeoutNanos, long timeoutsBefore) {}

  private final StoreSimulation world;
  private final CallDeadlines deadlines;
  private final RandomGenerator random;
  private final Map<String, CallRecord> byKey = new HashMap<>();
  private final Map<String, String> keysByOrigin = new HashMap<>();
  private final IdentityHashMap<CompletableFuture<String>, Attempt> underWay =
      new IdentityHashMap<>();
  private final Map<Integer, Long> latestTerms = new HashMap<>();
  private final Map<NodeProcess, Timeouts> timeouts = new HashMap<>();
  private long downUntilNanos;

  CallProvider(StoreSimulation world, CallDeadlines deadlines, RandomGenerator random) {
    this.deadlines = deadlines;
    this.world = world;
    this.random = random;
  }

  void goDown(Duration time) {
    downUntilNanos = world.time().nowNanos() + time.toNanos();
  }

  CompletableFuture<String> attempt(NodeProcess process, CallRecord call, String key) {
    checkKey(call, key);
    CompletableFuture<String> answer = new CompletableFuture<>();
    int percent = world.isResting() ? 99 : random.nextInt(100);
    if (!world.isResting() && world.time().nowNanos() < downUntilNanos) {
      world.count(CallCase.PROVIDER_DOWN);
      deadlines.failed(call, process, Duration.ZERO);
      throw new IllegalStateException("the provider is down");
    }
    takeRoom(process, call, answer);
    world.countIf(call.attemptsAtProvider > 0, CallCase.ATTEMPTS_OVERLAPPED);
    world.countIf(call.isAnswered && call.hasActed, CallCase.REPEATED_AFTER_SUCCESS);
    if (percent < 4) {
      decide(call); // and never answers
      return answer;
    }
    long longest = percent % 4 == 0 ? CallKind.TIMEOUT.toNanos() * 3 / 2 : 200_000_000;
    call.attemptsAtProvider++;
    world.after(random.nextLong(longest), () -> answer(process, call, percent, answer));
    return answer;
  }

  /** Checks that no leader begins an attempt after a later leader of its shard has done so. */
  void checkLeader(CallRecord call, int shard, long term, boolean mustBeLatest) {
    long latest = latestTerms.merge(shard, term, Math::max);
    if (mustBeLatest && term < latest) {
      world.fail(
          "I86", "%s begins in term %d, after an attempt in term %d".formatted(call, term, latest));
    }
  }

  /** A new cluster counts its terms anew. */
  void forgetTerms() {
    latestTerms.clear();
  }

  private void checkKey(CallRecord call, String key) {
    CallRecord owner = byKey.computeIfAbsent(key, any -> call);
    String known = keysByOrigin.computeIfAbsent(call.origin, any -> key);
    if (!known.equals(key)) {
      world.fail(
          "I81", "%s, from %s, has the keys %s and %s".formatted(call, call.origin, known, key));
    } else if (!owner.origin.equals(call.origin)) {
      world.fail("I81", "the key %s serves %s and %s".formatted(key, owner, call));
    } else if (owner.number != call.number) {
      world.count(CallCase.CAUSED_AGAIN_AFTER_RESTORE);
    }
  }

  private void takeRoom(NodeProcess process, CallRecord call, CompletableFuture<String> answer) {
    CallKind kind = call.kind;
    underWay.values().removeIf(it -> it.process().isOver());
    for (CompletableFuture<String> earlier : List.copyOf(underWay.keySet())) {
      if (earlier.isCancelled()) {
        noteCancelled(Objects.requireNonNull(underWay.remove(earlier)));
      }
    }
    long timeoutNanos = nanosAt(process) + CallKind.TIMEOUT.minus(TICK).toNanos();
    timeouts.keySet().removeIf(NodeProcess::isOver);
    long timeoutsNow = timeouts.computeIfAbsent(process, Timeouts::new).of(kind);
    underWay.put(answer, new Attempt(call, process, timeoutNanos, timeoutsNow));
    List<Attempt> open =
        underWay.values().stream()
            .filter(it -> it.call().kind == kind && it.process().equals(process))
            .toList();
    if (open.stream().filter(it -> it.call().equals(call)).count() > 2) {
      world.fail(
          "I85",
          "%s keeps the stages of two earlier attempts of %s".formatted(process.node(), call));
    }
    // A stage may outlive its timeout, so only those since the last timeout are surely under way.
    long count = open.stream().filter(it -> it.timeoutsBefore() == timeoutsNow).count();
    if (count > CallKind.AT_ONCE) {
      world.fail("I85", "%s has %d attempts of %s".formatted(process.node(), count, kind));
    } else if (count == CallKind.AT_ONCE) {
      world.count(CallCase.ALL_ROOM_TAKEN);
    }
  }

  /** Counts the timeouts of one process, by their kinds. */
  private static final class Timeouts implements StoreListener {
    private final Map<String, Long> counts = new HashMap<>();

    private Timeouts(NodeProcess process) {
      StoreNode.get(process.system()).run().measurements().addListener(this);
    }

    @Override
    public void callAttempted(String kind, boolean hasFailed, long nanos) {
      if (hasFailed && nanos >= CallKind.TIMEOUT.minus(TICK).toNanos()) {
        counts.merge(kind, 1L, Long::sum);
      }
    }

    private long of(CallKind kind) {
      return counts.getOrDefault(kind.name(), 0L);
    }
  }

  private void noteCancelled(Attempt attempt) {
    world.countIf(nanosAt(attempt.process()) >= attempt.timeoutNanos(), CallCase.ATTEMPT_TIMED_OUT);
  }

  /** Errs towards yes, if another attempt of the kind has timed out meanwhile. */
  private boolean hasTimedOut(Attempt attempt) {
    return Objects.requireNonNull(timeouts.get(attempt.process())).of(attempt.call().kind)
        > attempt.timeoutsBefore();
  }

  private long nanosAt(NodeProcess process) {
    return world.node(process.node()).clock().nowNanos();
  }

  private void decide(CallRecord call) {
    if (!call.hasActed && !call.isDeclined) {
      call.isDeclined = random.nextInt(8) == 0;
      call.hasActed = !call.isDeclined;
    }
  }

  private void answer(
      NodeProcess process, CallRecord call, int percent, CompletableFuture<String> answer) {
    call.attemptsAtProvider--;
    Attempt attempt = underWay.remove(answer);
    if (percent >= 22) {
      decide(call);
    }
    if (process.isOver()) {
      return;
    } else if (attempt != null && percent < 32 && hasTimedOut(attempt)) {
      answer.cancel(false); // a plain failure, as the node would ignore a late pause
    } else if (percent < 10) {
      world.count(CallCase.PAUSE_NAMED);
      Duration pause = Duration.ofMillis(random.nextLong(10_000));
      if (answer.completeExceptionally(new DurableCall.RetryAfter(pause, "busy"))) {
        deadlines.failed(call, process, pause);
      }
    } else if (percent < 32) {
      if (answer.completeExceptionally(new IllegalStateException("the provider fails"))) {
        deadlines.failed(call, process, Duration.ZERO);
      }
    } else if (call.isDeclined) {
      call.isAnswered = true;
      answer.completeExceptionally(new DurableCall.FinalFailure("declined"));
    } else {
      String receipt = "receipt " + call.number + " " + call.results.size();
      call.isAnswered = true;
      call.results.add(receipt);
      answer.complete(receipt);
    }
  }
}
