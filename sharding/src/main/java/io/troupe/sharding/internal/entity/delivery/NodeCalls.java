package io.troupe.sharding.internal.entity.delivery;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.entity.once.CallOutcomes;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.node.PausedKinds;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.WaitCause;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of call that a node serves, and their attempts. The public methods are thread-safe; all
 * else belongs to the {@link LeaderWork}.
 */
public final class NodeCalls {
  /** Bounds the attempts of a kind that this node does not serve. */
  private static final CallPolicy UNSERVED =
      CallPolicy.backoff(ShardDeliveries.PAUSES.first(), ShardDeliveries.PAUSES.longest());

  private static final String AWAITED = "its entity awaits the outcome";

  private final NodeRun run;
  private final ShardAccess access;
  private final LeaderWork work;
  private final PayloadCodec codec;
  private final Executor threads;
  private final Executor dispatcher;
  private final boolean hasLeases;

  private final Map<String, ServedCall<?, ?>> served = new ConcurrentHashMap<>();
  private final Map<String, DeclaredEffects> types = new ConcurrentHashMap<>();

  private final Map<String, CallTurns> turns = new TreeMap<>();
  private final Map<Shard, CallHandOver> handOvers = new HashMap<>();

  /** The attempts that have a turn, also from an earlier term, by the numbers of their calls. */
  private final Map<Long, CallStages.Hold> running = new HashMap<>();

  private final Set<ShardCalls> led = new LinkedHashSet<>();
  private final FirstStackTraces traces = new FirstStackTraces();
  private final CallStages stages;
  private final CallDrain drain;

  public NodeCalls(ActorSystem<?> system, NodeRun run, ShardAccess access, boolean hasLeases) {
    this.hasLeases = hasLeases;
    this.dispatcher = system.dispatchers().lookup(ShardingDispatcher.SELECTOR);
    this.run = run;
    this.access = access;
    this.work = access.leaderWork();
    this.codec = new PayloadCodec(system.classicSystem());
    Surroundings surroundings = ReplicaHost.get(system).surroundings();
    this.threads = surroundings.executorOfCalls().orElseGet(() -> CallThreads.of(system));
    this.stages = new CallStages(threads);
    this.drain = new CallDrain(run.clock(), this::heldKindsChanged);
    work.finishWith(
        left -> drain.advance(led.stream().flatMap(ShardCalls::unfinished).toList(), left));
  }

  /**
   * Returns the name under which a kind of call counts as an entity type when leaders are chosen.
   */
  public static String asType(String kind) {
    return PausedKinds.TYPE_PREFIX + kind;
  }

  /**
   * Has this node carry out a kind of call.
   *
   * @throws IllegalArgumentException if it does so already
   */
  public void serve(ServedCall<?, ?> kind) {
    if (served.putIfAbsent(kind.call().name(), kind) != null) {
      throw new IllegalArgumentException(
          kind.call() + " is served on this node already: serve it once, or use another name");
    }
    work.execute(this::begin);
  }

  /** Takes the effects of a type that this node has started. */
  public void add(DeclaredEffects effects) {
    types.put(effects.typeKey().name(), effects);
  }

  /** Returns the kinds that this node serves. */
  public Set<String> kinds() {
    return Set.copyOf(served.keySet());
  }

  /** See {@link io.troupe.sharding.internal.entity.once.CallGroups#of}. */
  public Optional<String> groupOf(String kind, Object request) {
    return Optional.ofNullable(served.get(kind)).flatMap(it -> it.groupOf(request));
  }

  /**
   * Returns why the entity of a call would get no failure if the call were given up. Runs users'
   * code. A node that has not started the entity's type goes by the last attempt.
   */
  public Optional<String> whyNoFailure(Delivery call) {
    if (!call.getCall().getAwaitsOutcome()) {
      return Optional.empty();
    } else if (!types.containsKey(EntityTypes.of(call.getId().getPersistenceId()))) {
      return Optional.of(call.getLastFailure())
          .filter(why -> why.startsWith(CallSteps.UNREADABLE) || why.startsWith(AWAITED));
    } else if (outcomesOf(call).isEmpty()) {
      return Optional.of(whyNoOnResult(call));
    }
    CallSteps trial =
        new CallSteps(
            call,
            UNSERVED,
            Optional.empty(),
            outcomesOf(call),
            codec,
            run::currentMillis,
            () -> false,
            stages.newHold(call),
            traces);
    CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
    trial.begin(answer);
    return trial.finish(answer) instanceof CallResult.Retry retry
        ? Optional.of(retry.why())
        : Optional.empty();
  }

  private String whyNoOnResult(Delivery call) {
    return "%s, but node %s has not started that type with an onResult for the call %s: add it to the type's DurableEffects"
        .formatted(AWAITED, run.self(), call.getCall().getKind());
  }

  CallTurns turnsOf(String kind) {
    return turns.computeIfAbsent(
        kind,
        any ->
            new CallTurns(
                new CallTurns.Limits(() -> policyOf(kind), () -> asksEntities(kind), this::share),
                run.clock(),
                run::currentMillis,
                work::schedule));
  }

  private boolean asksEntities(String kind) {
    ServedCall<?, ?> known = served.get(kind);
    return known != null && known.receiver().isPresent();
  }

  void addLed(ShardCalls shard) {
    led.add(shard);
  }

  void removeLed(ShardCalls shard) {
    led.remove(shard);
  }

  /** A function that still blocks may return its stage later, so its attempt is told too. */
  void callEnded(long number) {
    Optional.ofNullable(running.get(number)).ifPresent(CallStages.Hold::callEnded);
    stages.callEnded(number);
  }

  CallDrain drain() {
    return drain;
  }

  private void heldKindsChanged() {
    led.forEach(ShardCalls::heldKindsChanged);
  }

  private double share() {
    return (double) Math.max(1, led.size()) / access.placedNow().orElseThrow().all().size();
  }

  CallLease leaseOf(LeaderWork.Lead lead) {
    return new CallLease(
        hasLeases, run.clock(), () -> lead.shard().group().claimLease(lead.term()), dispatcher);
  }

  private CallPolicy policyOf(String kind) {
    ServedCall<?, ?> known = served.get(kind);
    return known == null ? UNSERVED : known.policy();
  }

  CallHandOver handOverOf(Shard shard) {
    return handOvers.computeIfAbsent(shard, any -> CallHandOver.of(shard, work));
  }

  /** Begins all attempts for which there is room. */
  void begin() {
    turns.values().forEach(CallTurns::begin);
  }

  /**
   * Makes an attempt, and ends its turn.
   *
   * @param call with its request
   * @param onResult is called once, at the timeout at the latest, and maybe before this returns
   * @return what cancels the attempt, which then has no result
   */
  Runnable attempt(
      Delivery call, CallTurns.Turn turn, CallLease lease, Consumer<CallResult> onResult) {
    boolean isEnding = turn.purpose() == CallTurns.Purpose.ENDING;
    Optional<CallResult> known = resultWithoutCode(call, isEnding);
    if (known.isPresent()) {
      turn.note(false);
      turn.end();
      measure(call, isEnding, known.get(), 0);
      onResult.accept(known.get());
      return () -> {};
    }
    return new Running(call, turn, onResult).start(isEnding, lease);
  }

  private void measure(Delivery call, boolean isEnding, CallResult result, long nanos) {
    String kind = call.getCall().getKind();
    boolean hasFailed = result instanceof CallResult.Retry;
    if (!isEnding) {
      run.measurements().callAttempted(kind, hasFailed, nanos);
      if (result.isFailure()) {
        run.measurements().callFailed(kind);
      }
    } else if (!hasFailed) {
      run.measurements().callGivenUp(kind);
    }
  }

  private Optional<CallResult> resultWithoutCode(Delivery call, boolean isEnding) {
    if (isEnding && !call.getCall().getAwaitsOutcome()) {
      return Optional.of(
          new CallResult.Ended(
              Optional.of(CallSteps.whyGivenUp(call, policyOf(call.getCall().getKind())))));
    }
    boolean isUnusable =
        !isEnding
            && call.getCall().getPause().hasUnusableInRun()
            && call.getCall().getPause().getUnusableInRun() == run.id();
    return (isUnusable ? Optional.of(call.getLastFailure()) : obstacle(call, isEnding))
        .map(why -> CallSteps.retrySoon(call, why, isUnusable, run.currentMillis()));
  }

  /** A leader that lacks the function or the type says so, and then hands its shard over. */
  private Optional<String> obstacle(Delivery call, boolean isEnding) {
    String kind = call.getCall().getKind();
    String type = EntityTypes.of(call.getId().getPersistenceId());
    if (!isEnding && !served.containsKey(kind)) {
      access.usedTypes().of(asType(kind)).asked();
      return Optional.of(WaitCause.notServed(kind, run.self()));
    } else if (call.getCall().getAwaitsOutcome() && outcomesOf(call).isEmpty()) {
      access.usedTypes().of(type).asked();
      return Optional.of(whyNoOnResult(call));
    } else if (!isEnding && running.containsKey(call.getId().getNumber())) {
      return Optional.of("its function has not returned from an earlier attempt");
    }
    return Optional.empty();
  }

  private Optional<CallOutcomes<?, ?, ?>> outcomesOf(Delivery call) {
    DeclaredEffects type = types.get(EntityTypes.of(call.getId().getPersistenceId()));
    return type == null || !call.getCall().getAwaitsOutcome()
        ? Optional.empty()
        : Optional.ofNullable(type.outcomes().get(call.getCall().getKind()));
  }

  /** An attempt that runs users' code. It keeps its turn for as long as that code has a thread. */
  private final class Running {
    private final Delivery call;
    private final CallTurns.Turn turn;
    private final Consumer<CallResult> onResult;
    private final CallPolicy policy;
    private final CallStages.Hold hold;
    private final long startNanos = run.clock().getAsLong();
    private @Nullable Cancellable timeout;
    private boolean isEnding;

    private Running(Delivery call, CallTurns.Turn turn, Consumer<CallResult> onResult) {
      this.call = call;
      this.turn = turn;
      this.onResult = onResult;
      this.policy = policyOf(call.getCall().getKind());
      this.hold = stages.newHold(call);
    }

    private Runnable start(boolean endsCall, CallLease lease) {
      isEnding = endsCall;
      Optional<ServedCall<?, ?>> function =
          isEnding ? Optional.empty() : Optional.ofNullable(served.get(call.getCall().getKind()));
      CallAttempt attempt =
          new CallAttempt(
              new CallSteps(
                  call,
                  policy,
                  function,
                  outcomesOf(call),
                  codec,
                  run::currentMillis,
                  lease::isHeld,
                  hold,
                  traces),
              Trace.fromBytes(call.getCall().getTrace().toByteArray()),
              threads,
              result -> work.execute(() -> onEnd(result)),
              () -> work.execute(this::onLateReturn));
      if (!isEnding) {
        running.put(call.getId().getNumber(), hold);
      }
      Duration time = isEnding ? UNSERVED.timeout() : policy.timeout();
      Cancellable alarm = work.schedule(time, () -> onTimeout(attempt, time));
      timeout = alarm;
      lease.renewBefore(attempt::start);
      return () -> {
        alarm.cancel();
        attempt.abort();
      };
    }

    private void onEnd(CallResult result) {
      if (timeout != null) {
        timeout.cancel();
      }
      note(result);
      if (!isEnding && !(result instanceof CallResult.NotBegun)) {
        drain.attemptEnded(call.getCall().getKind(), run.clock().getAsLong() - startNanos);
      }
      release();
      report(result);
    }

    private void onTimeout(CallAttempt attempt, Duration time) {
      long now = run.currentMillis();
      if (!asksEntities(call.getCall().getKind())) { // no two asks share a stage
        hold.keepForNextAttempt();
      }
      CallAttempt.AtAbort found = attempt.abort();
      if (found == CallAttempt.AtAbort.ENDED) {
        return;
      }
      String why =
          "the attempt has not ended within %s ms%s"
              .formatted(
                  time.toMillis(),
                  found == CallAttempt.AtAbort.BLOCKED ? ", and its thread is interrupted" : "");
      CallResult result =
          isEnding
              ? CallSteps.retrySoon(call, why, false, now)
              : CallSteps.retryByPolicy(call, policy, why, now);
      note(result);
      report(result);
    }

    private void onLateReturn() {
      release();
      begin();
    }

    private void release() {
      if (!isEnding) {
        running.remove(call.getId().getNumber());
      }
      turn.end();
    }

    private void note(CallResult result) {
      if (!(result instanceof CallResult.NotBegun)) {
        turn.note(!(result instanceof CallResult.Retry));
        measure(call, isEnding, result, run.clock().getAsLong() - startNanos);
      }
    }

    private void report(CallResult result) {
      onResult.accept(result);
      begin();
    }
  }
}
