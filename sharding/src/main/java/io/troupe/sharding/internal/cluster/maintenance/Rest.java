package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.sharding.internal.proto.rows.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The work that duties have left at the present time of day. A test's clock moves on when they have
 * none.
 *
 * @param isBusy whether anything is under way or due, apart from the attempts and the stashed
 *     deliveries
 * @param attempts the deliveries that are on their way to their entities
 * @param stashed the deliveries that wait until their entities take them
 * @param begun counts the attempts that these duties have begun, without those of stashed
 *     deliveries
 * @param untilMillis the time of day at which there is work again; {@code Long.MAX_VALUE} for never
 */
public record Rest(
    boolean isBusy, List<Delivery> attempts, List<Delivery> stashed, long begun, long untilMillis) {
  public static final Rest IDLE = new Rest(false, List.of(), List.of(), 0, Long.MAX_VALUE);
  static final Rest BUSY = new Rest(true, List.of(), List.of(), 0, Long.MAX_VALUE);

  /** Returns the same work, in which some attempts count as stashed. */
  public Rest withStashed(Predicate<Delivery> isStashed) {
    List<Delivery> others = new ArrayList<>();
    List<Delivery> all = new ArrayList<>(stashed);
    attempts.forEach(it -> (isStashed.test(it) ? all : others).add(it));
    return new Rest(isBusy, others, all, begun, untilMillis);
  }

  /** Returns the work of these duties and of others together. */
  public Rest plus(Rest other) {
    return new Rest(
        isBusy || other.isBusy,
        Stream.concat(attempts.stream(), other.attempts.stream()).toList(),
        Stream.concat(stashed.stream(), other.stashed.stream()).toList(),
        begun + other.begun,
        Math.min(untilMillis, other.untilMillis));
  }
}
