package io.troupe.sharding.internal.entity.routing;

import io.troupe.persistence.Printable;
import io.troupe.sharding.AskRefusedException;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.pekko.LimitedEntityRef;
import io.troupe.sharding.internal.node.ShardAccess;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.pattern.AskTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Future$;
import scala.runtime.BoxedUnit;
import scala.util.Failure;
import scala.util.Try;

/**
 * Sends the asks of this node to one type of entity, or refuses them in an overload. Asks with very
 * different timeouts have an {@link AskLimit} each, as they ask for different things. Thread-safe.
 */
public final class Asks implements LimitedEntityRef.Limit {
  private static final Logger LOG = LoggerFactory.getLogger(Asks.class);

  private final String type;
  private final boolean mayRefuse;
  private final LongSupplier clock;
  private final NodeRun run;
  private final ShardAccess access;
  private final Measurements.OfType measured;
  private final String refusal;

  /** By the number of binary digits of the timeout. */
  private final Map<Integer, AskLimit> limits = new ConcurrentHashMap<>();

  public Asks(String type, boolean mayRefuse, NodeRun run, ShardAccess access) {
    this.type = Printable.of(type);
    this.mayRefuse = mayRefuse;
    this.clock = run.clock();
    this.run = run;
    this.access = access;
    this.measured = run.measurements().ofType(type);
    this.refusal =
        "the ask was not sent: entities of type "
            + this.type
            + " are overloaded, and would answer it after its timeout. Ask again later";
  }

  /**
   * Returns what {@code ask} returns, or fails with {@link AskRefusedException} without calling it.
   */
  @Override
  public <T> Future<T> send(long timeoutNanos, Supplier<Future<T>> ask) {
    if (!access.isOpen()) {
      return sendAtOnce(ask).transform(this::explained, ExecutionContext.parasitic$.MODULE$);
    }
    return mayRefuse && timeoutNanos > 0 ? sendUnlessHopeless(timeoutNanos, ask) : sendAtOnce(ask);
  }

  private <T> Future<T> sendAtOnce(Supplier<Future<T>> ask) {
    return run.measurements().hasListeners() ? timed(clock.getAsLong(), ask.get()) : ask.get();
  }

  /** An ask waits for the store to open. If it times out first, that is no overload. */
  private <T> Try<T> explained(Try<T> outcome) {
    return outcome instanceof Failure<T> failure
            && failure.exception().getClass() == AskTimeoutException.class
            && !access.isOpen()
        ? new Failure<>(
            new AskTimeoutException(
                failure.exception().getMessage() + " Here, " + access.whyClosed()))
        : outcome;
  }

  private <T> Future<T> sendUnlessHopeless(long timeoutNanos, Supplier<Future<T>> ask) {

    long startNanos = clock.getAsLong();
    AskLimit limit =
        limits.computeIfAbsent(
            Long.numberOfLeadingZeros(timeoutNanos),
            digits -> new AskLimit(startNanos, this::busyPeriod, this::log));
    if (!limit.admit(startNanos, timeoutNanos)) {
      measured.askRefused();
      return Future$.MODULE$.failed(new AskRefusedException(refusal));
    }
    Future<T> answer;
    try {
      answer = ask.get();
    } catch (Throwable thrown) { // by the user's function that makes the message
      limit.timedOut();
      throw thrown;
    }
    answer.onComplete(
        result -> {
          if (result.isSuccess()) {
            limit.answered(clock.getAsLong() - startNanos);
          } else {
            limit.timedOut();
          }
          return BoxedUnit.UNIT;
        },
        ExecutionContext.parasitic$.MODULE$);
    return run.measurements().hasListeners() ? timed(startNanos, answer) : answer;
  }

  private <T> Future<T> timed(long startNanos, Future<T> answer) {
    answer.onComplete(
        result -> {
          if (result.isSuccess()) {
            measured.askAnswered(clock.getAsLong() - startNanos);
          } else {
            measured.askTimedOut();
          }
          return BoxedUnit.UNIT;
        },
        ExecutionContext.parasitic$.MODULE$);
    return answer;
  }

  /**
   * A node that leads no shard cannot see whether the store is busy. It takes that for granted, and
   * goes by the answers alone.
   */
  private long busyPeriod() {
    boolean leadsShard =
        access.placedNow().stream()
            .flatMap(shards -> shards.all().stream())
            .anyMatch(shard -> shard.leader().equals(Optional.of(run.self())));
    return leadsShard ? access.activity().busyPeriod() : -1;
  }

  private void log(boolean isOverloaded) {
    if (isOverloaded) {
      LOG.warn(
          "entities of type {} are overloaded: asks that they could not answer in time fail at once"
              + " with AskRefusedException",
          type);
    } else {
      LOG.info("entities of type {} are not overloaded any more", type);
    }
  }
}
