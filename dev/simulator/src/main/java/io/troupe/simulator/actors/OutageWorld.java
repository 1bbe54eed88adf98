package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.Outages.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A sharded store that {@link StoreFault}s can strike, in outages that the simulation begins. */
abstract class OutageWorld extends ActorWorld<NodeId> {
  static final long VOLUME_MIB = 1_000;

  private final Seed seed;
  private final RandomGenerator random;
  private final Map<NodeId, Duration> clockErrors = new HashMap<>();
  private final List<BiFunction<NodeProcess, Parcel, Optional<Parcel>>> filters = new ArrayList<>();
  private final Map<NodeId, Long> freeMib = new HashMap<>();
  private final List<Runnable> held = new ArrayList<>();
  private BiPredicate<NodeId, NodeId> heldLinks = (from, to) -> false;
  private long latestTimeOfDayMillis;
  private Duration leapt = Duration.ZERO;
  private Config settings = ConfigFactory.empty();
  private int latePercent;
  private Duration longestDelay = Duration.ZERO;
  private int lateRequests;
  private @Nullable NodeId deaf;

  OutageWorld(Setup setup, Optional<Appendable> traceSink) {
    super(setup, traceSink);
    this.seed = new Seed(setup.recipe().seed());
    this.random = stream("store");
  }

  final RandomGenerator stream(String purpose) {
    return seed.stream(purpose);
  }

  /** Adds settings for the next lives of all nodes. */
  final void configureAll(String more) {
    settings = ConfigFactory.parseString(more).withFallback(settings);
    all().forEach(node -> node.configure(settings));
  }

  /**
   * An empty cluster that awaits a restore takes the place of this one, on the same nodes.
   *
   * @param between runs while neither cluster does
   */
  final void replaceCluster(int shards, Runnable between) {
    all().forEach(node -> node.crash(Loss.EVERYTHING));
    pass(Duration.ofSeconds(10));
    forgetTerms();
    between.run();
    configureAll("troupe.sharding { bootstrap = command, shards = " + shards + "}");
    all().forEach(ActorNode::wipe);
    all().forEach(ActorNode::restart);
  }

  final RandomGenerator random() {
    return random;
  }

  /** Lets the faults of an outage begin, and returns what ends them. */
  final Runnable strike(Outage outage) {
    trace().record("-", "fault", outage);
    outage.faults().forEach(fault -> coverage().count(fault.getClass().getSimpleName(), 1));
    List<Runnable> ends = outage.faults().stream().map(fault -> fault.strike(this)).toList();
    return () -> {
      trace().record("-", "heal", outage);
      ends.forEach(Runnable::run);
    };
  }

  /** Idle nodes cost most of a run's time, so their clocks may leap over most of a minute. */
  final void passMinutes(long minutes) {
    Duration skipped = Duration.ofSeconds(stream("skips").nextInt(20) > 0 ? 58 : 0);
    for (int minute = 0; minute < minutes; minute++) {
      all().forEach(node -> node.clock().freeze());
      pass(skipped);
      all().forEach(node -> node.clock().jump(skipped.toNanos()));
      all().forEach(node -> node.clock().thaw());
      pass(Duration.ofMinutes(1).minus(skipped));
    }
  }

  /** Holds back so many of the messages that carry a write to a leader. */
  final void delayRequests(int percent, Duration longest) {
    latePercent = percent;
    longestDelay = longest;
  }

  /** Holds all parcels on some links for a time, even if a sender replaces its connection. */
  final void holdLinks(BiPredicate<NodeId, NodeId> links, long nanos) {
    heldLinks = links;
    after(
        nanos,
        () -> {
          heldLinks = (from, to) -> false;
          held.forEach(Runnable::run);
          held.clear();
        });
  }

  /** Loses all parcels to a node, until the result is run. */
  final Runnable deafen(NodeId node) {
    deaf = node;
    return () -> deaf = null;
  }

  final void awaitLateRequests() {
    await("requests are still on their way", () -> lateRequests == 0);
  }

  /** Gives the network only what {@code filter} leaves of each parcel. Returns what ends that. */
  final Runnable filter(BiFunction<NodeProcess, Parcel, Optional<Parcel>> filter) {
    filters.add(filter);
    return () -> filters.remove(filter);
  }

  @Override
  final void post(NodeId from, NodeId to, Parcel parcel) {
    Optional<Parcel> rest = to.equals(deaf) ? Optional.empty() : Optional.of(parcel);
    for (var filter : filters) {
      rest = rest.flatMap(it -> filter.apply(NodeProcess.of(node(from)), it));
    }
    rest.ifPresent(it -> postOrHoldBack(from, to, it));
  }

  private void postOrHoldBack(NodeId from, NodeId to, Parcel parcel) {
    if (heldLinks.test(from, to)) {
      held.add(() -> super.post(from, to, parcel));
      return;
    } else if (latePercent == 0 || !parcel.hasWrite() || random.nextInt(100) >= latePercent) {
      super.post(from, to, parcel);
      return;
    }
    lateRequests++;
    trace().record(from.value(), "held back", "a request to " + to);
    after(
        random.nextLong(longestDelay.toNanos()),
        () -> {
          lateRequests--;
          count(StoreCase.REQUEST_ARRIVED_LATE);
          trace().record(from.value(), "let go", "a request to " + to);
          super.post(from, to, parcel);
        });
  }

  final void setFreeMib(int node, long mebibytes) {
    freeMib.put(nodes().get(node), mebibytes);
  }

  @Override
  Optional<Surroundings.Volume> volumeOf(NodeId node) {
    return Optional.of(
        new Surroundings.Volume(freeMib.getOrDefault(node, VOLUME_MIB) << 20, VOLUME_MIB << 20));
  }

  final void setTimeOfDayError(int node, Duration error) {
    latestTimeOfDayMillis = latestTimeOfDayMillis();
    clockErrors.put(nodes().get(node), error);
  }

  /** Returns whether any node's time of day was set in this run, which moves the ends of pauses. */
  final boolean wasTimeOfDaySet() {
    return !clockErrors.isEmpty();
  }

  final boolean hasWrongTimeOfDay(NodeId node) {
    return !clockErrors.getOrDefault(node, Duration.ZERO).isZero();
  }

  /** Returns the latest time of day that any node has had so far. */
  final long latestTimeOfDayMillis() {
    return nodes().stream()
        .mapToLong(this::timeOfDayMillis)
        .reduce(latestTimeOfDayMillis, Math::max);
  }

  @Override
  final Duration timeOfDayAhead(NodeId node) {
    return clockErrors.getOrDefault(node, Duration.ZERO).plus(leapt);
  }

  /** The time of day leaps on all nodes, so far beyond any that a wrong clock has shown. */
  final void leap(Duration further) {
    leapt =
        leapt.plusMillis(latestTimeOfDayMillis() - timeOfDayMillis(nodes().get(0))).plus(further);
  }

  final Stream<Shard> replicas() {
    return processes().stream()
        .flatMap(it -> it.shards().stream())
        .flatMap(it -> it.all().stream())
        .filter(Shard::isHere);
  }

  final boolean isAtNewestLevel() {
    return processes().stream()
        .allMatch(
            it -> ReplicaHost.get(it.system()).compatibility().level() == Compatibility.NEWEST);
  }

  /** Returns a process that is not paused, if there is one. */
  final Optional<NodeProcess> anyRunning(RandomGenerator choice) {
    List<ActorNode<NodeId>> running = all().stream().filter(ActorNode::isRunning).toList();
    return running.isEmpty()
        ? Optional.empty()
        : Optional.of(NodeProcess.of(running.get(choice.nextInt(running.size()))));
  }

  /** Plans operations at random times and nodes. */
  final void spread(
      RandomGenerator choice, Duration within, long count, Consumer<NodeProcess> operation) {
    for (int i = 0; i < count; i++) {
      after(choice.nextLong(within.toNanos()), () -> anyRunning(choice).ifPresent(operation));
    }
  }

  /** L2: waits until nothing is left, and looks at that less often than {@link #await} does. */
  final void awaitNone(String what, Supplier<List<?>> left) {
    insist(() -> {}, () -> left.get().isEmpty(), () -> what + " " + left.get());
  }

  /** L2: repeats a step until something is reached. */
  final void insist(Runnable step, BooleanSupplier reached, Supplier<String> otherwise) {
    for (int tries = 0; !reached.getAsBoolean(); tries++) {
      if (tries == 300) {
        throw new InvariantViolation("L2", otherwise.get() + " within 90 s after all faults ended");
      }
      after(0, step);
      pass(Duration.ofMillis(300));
    }
  }

  /** Returns the process of a node that has not crashed. It may be paused. */
  final NodeProcess anyProcess(RandomGenerator choice) {
    List<NodeProcess> running = processes();
    return running.get(choice.nextInt(running.size()));
  }

  /** Asks again after a failure, as a view may still be built. */
  final <T> T answerOf(
      RandomGenerator choice, Function<NodeProcess, CompletionStage<? extends T>> read) {
    RuntimeException last = null;
    for (int attempt = 0; attempt < 20; attempt++) {
      try {
        return get(read.apply(anyProcess(choice)));
      } catch (CompletionException | NoSuchElementException failed) {
        requireNoDefect(failed);
        last = failed;
      }
      pass(Duration.ofSeconds(1));
    }
    throw new InvariantViolation("L2", "a read keeps failing: " + last);
  }

  /** L17: no fault makes a read end with a programming error, of the store or of a check. */
  final void requireNoDefect(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof Error
          || cause instanceof NullPointerException
          || cause instanceof ClassCastException
          || cause instanceof IndexOutOfBoundsException
          || cause instanceof IllegalArgumentException) {
        fail(
            "L17",
            "a read fails with "
                + cause
                + " at "
                + Stream.of(cause.getStackTrace()).limit(5).toList());
      }
    }
  }

  /** L2: an operator's command is done. */
  final <T> T done(
      RandomGenerator choice, Function<ShardingAdmin, CompletionStage<AdminResult<T>>> job) {
    return answerOf(
        choice,
        at ->
            job.apply(at.admin())
                .thenApply(result -> {
                  if (result instanceof AdminResult.Done<T> done) {
                    return done.value();
                  }
                  throw new IllegalStateException(result.toString());
                }));
  }

  final void expect(String invariant, String what, Object found, Object expected) {
    if (!found.equals(expected)) {
      throw new InvariantViolation(invariant, what + " gives " + found + " instead of " + expected);
    }
  }
}
