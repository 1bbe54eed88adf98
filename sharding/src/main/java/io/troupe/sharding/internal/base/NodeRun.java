package io.troupe.sharding.internal.base;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.JobList;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node, from the start of its ActorSystem to the end: its ids, its time and its
 * measurements. Thread-safe.
 */
public final class NodeRun {
  private final NodeId self;
  private final long id;
  private final AtomicLong lastRequest;
  private final Surroundings surroundings;
  private final LongSupplier clock;
  private final @Nullable Clock testClock;
  private final Scheduler scheduler;
  private final Measurements measurements = new Measurements();
  private final JobList jobs;
  private final StashedAsks stashedAsks = new StashedAsks();

  public NodeRun(NodeId self, ReplicaHost host) {
    this.self = self;
    this.surroundings = host.surroundings();
    this.clock = surroundings::nanoTime;
    this.testClock = surroundings.testClock().orElse(null);
    this.scheduler = host.scheduler();
    RandomGenerator random = surroundings.newRandom();
    this.id = random.nextLong();
    this.jobs = new JobList(id, surroundings::currentTimeMillis);
    this.lastRequest = new AtomicLong(random.nextLong());
  }

  /** Returns this node. */
  public NodeId self() {
    return self;
  }

  /** See {@link Surroundings#limit}. */
  public int limit(int usual) {
    return surroundings.limit(usual);
  }

  /** Returns the random id of this run, by which a shard knows who writes. */
  public long id() {
    return id;
  }

  /** Returns a number for a request, by which a shard knows the request if it comes again. */
  public long newRequest() {
    return lastRequest.incrementAndGet();
  }

  /** Returns the key of a new call. */
  public String newKey() {
    return surroundings.newKey().toString();
  }

  /** Returns the time of day, in microseconds since 1970. */
  public long currentMicros() {
    return TimeUnit.MILLISECONDS.toMicros(currentMillis());
  }

  /** Returns the time of day, in milliseconds since 1970. */
  public long currentMillis() {
    return testClock == null ? surroundings.currentTimeMillis() : testClock.millis();
  }

  /** Returns whether the time of day stands still until a test moves it. It is then never wrong. */
  public boolean hasTestClock() {
    return testClock != null;
  }

  /** Returns a monotonic clock that also counts the time that a test lets pass, in nanoseconds. */
  public LongSupplier clockWithSkips() {
    // The product may overflow, as only differences count.
    return hasTestClock() ? () -> clock.getAsLong() + currentMillis() * 1_000_000 : clock;
  }

  /** Returns a monotonic clock, as {@link System#nanoTime}. */
  public LongSupplier clock() {
    return clock;
  }

  /** Returns the scheduler that follows {@link #clock}, also under a test's manual time. */
  public Scheduler scheduler() {
    return scheduler;
  }

  /** Returns the listeners that take this node's measurements. */
  public Measurements measurements() {
    return measurements;
  }

  public StashedAsks stashedAsks() {
    return stashedAsks;
  }

  public JobList jobs() {
    return jobs;
  }
}
