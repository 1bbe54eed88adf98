package io.troupe.sharding.spi;

/**
 * Hears what the store and the entities of one node do, to make metrics of it. It never hears an
 * entity's id.
 *
 * <p>Methods are called by many threads at once, among them those of consensus, and must not block.
 * A listener that throws is removed. Times are in nanoseconds. A {@code type} is the name of an
 * entity type that was started on this node, or {@link #OTHER_TYPE}.
 */
public interface StoreListener {
  /** The type of a persistence id that does not begin with the name of an entity type and "|". */
  String OTHER_TYPE = "(other)";

  /** A write of events, or of one durable state, is on the disks of a majority. */
  default void persisted(String type, int events, long nanos) {}

  /** A write has failed, or some of its events were rejected. */
  default void persistFailed(String type) {}

  /**
   * Messages were given to entities on this node, after a majority had confirmed its leadership.
   *
   * @param waitedNanos by the oldest of them, since it came to its shard's leader
   */
  default void delivered(String type, int messages, long waitedNanos) {}

  /** A message was dropped on its way to an entity; or, as {@link #OTHER_TYPE}, a reply. */
  default void dropped(String type) {}

  /** An ask that was made on this node, through an {@code EntityRef}, has its answer. */
  default void askAnswered(String type, long nanos) {}

  /** An ask was sent, and had no answer in time. */
  default void askTimedOut(String type) {}

  /** An ask was not sent, because of an overload. */
  default void askRefused(String type) {}

  /**
   * An attempt of a durable call has ended on this node.
   *
   * @param hasFailed whether the call still lacks an outcome. A final failure is an outcome
   */
  default void callAttempted(String kind, boolean hasFailed, long nanos) {}

  /** The function of a durable call has ended it with a final failure. */
  default void callFailed(String kind) {}

  /** A durable call is given up, so that its effect is unknown. */
  default void callGivenUp(String kind) {}

  /** This node has become the leader of a shard, after a failure or a leadership transfer. */
  default void elected() {}

  /** The journal has written and synced a batch. */
  default void synced(long nanos) {}
}
