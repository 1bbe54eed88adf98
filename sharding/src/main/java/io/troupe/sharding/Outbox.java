package io.troupe.sharding;

import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import java.time.Duration;
import java.time.Instant;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/**
 * Takes the outbox messages, timers and calls that follow from an event. They are stored in the
 * event's own write, so they exist exactly if the event does. See {@link DurableEffects}.
 *
 * <p>Commands are stored by their Pekko serializers, and must stay readable as events must. A
 * command takes at most 64 KiB, a name or {@code TYPE|id} at most 1 KiB, and a write has at most
 * 1,000 outbox messages, calls and changes of timers. A request counts as a command. Beyond these
 * limits, and for a command without a serializer, the methods throw an {@link
 * IllegalArgumentException}.
 *
 * @param <M> the commands of the entity that has written the event
 */
public interface Outbox<M> {

  /** Returns the id of the entity that has written the event. */
  String entityId();

  /**
   * Sends a command to an entity whose type is started with {@link DurableEffects}. The command
   * takes effect once, after all earlier outbox messages of this entity to that one. It is tried
   * until its command handler persists or decides to persist nothing, through failovers and
   * restarts.
   */
  <R> void send(EntityTypeKey<R> type, String entityId, R command);

  /** Does the same as {@link #send(EntityTypeKey, String, Object)}, for Pekko's Scala API. */
  default <R> void send(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<R> type,
      String entityId,
      R command) {
    send(JavaAndScala.asJava(type), entityId, command);
  }

  /**
   * Gives this entity a command after a delay, in place of its timer with that name. The timer
   * starts the entity if need be, and takes effect once. It is never early by the clock of the
   * shard's leader; after an outage it is late.
   *
   * @param delay from now. With zero or less the timer is due at once, and still fires in the order
   *     of the times
   */
  void schedule(String name, Duration delay, M command);

  /** Does the same as {@link #schedule(String, Duration, Object)}, with Scala's duration. */
  default void schedule(String name, FiniteDuration delay, M command) {
    schedule(name, DurationConverters.toJava(delay), command);
  }

  /** Does the same as {@link #schedule(String, Duration, Object)}, for a time of day. */
  void scheduleAt(String name, Instant time, M command);

  /**
   * Cancels this entity's timer or call with that name, if there is one. After this write the
   * entity gets no command from it, even if that is already on its way. The function of a call may
   * have run, or may be running: to learn how it has ended, use {@link #giveUp} instead.
   */
  void cancel(String name);

  /**
   * Calls another system, with the function that {@link ReplicatedSharding#serve} has given. If
   * this type has an {@link DurableEffects#onResult} for the call, the entity gets one outcome.
   *
   * <p>A write that a timer, an outbox message or a call has caused may have one such call of each
   * kind. With a second, the command fails and nothing is written: {@linkplain #call(String,
   * DurableCall, Object) name} those calls.
   */
  default <Q> void call(DurableCall<Q, ?> call, Q request) {
    throw new UnsupportedOperationException(getClass().getName() + " takes no calls");
  }

  /**
   * Does the same as {@link #call(DurableCall, Object)} under a name. Timers and calls share their
   * names, so this {@linkplain #cancel cancels} one with the same name. The new call has a new key.
   * That key follows from the name and from the cause of the write, so a name that is not random
   * gives the same key after a restore.
   */
  default <Q> void call(String name, DurableCall<Q, ?> call, Q request) {
    throw new UnsupportedOperationException(getClass().getName() + " takes no calls");
  }

  /**
   * Ends the retries of this entity's call with that name, if there is one. The entity still gets
   * its one outcome: that of an attempt which is under way, or else a {@link DurableCall.Failure}
   * whose effect is unknown.
   */
  default void giveUp(String name) {
    throw new UnsupportedOperationException(getClass().getName() + " takes no calls");
  }
}
