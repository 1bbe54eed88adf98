package io.troupe.sharding.spi;

/**
 * An entity whose last recovery has failed by its own data or code. The id and the cause are users'
 * data.
 *
 * @param step what it could not read or apply: {@code event}, {@code snapshot} or {@code state}; or
 *     {@code completion}, if its handler of {@code RecoveryCompleted} has thrown
 * @param sequenceNr of that event or snapshot, or the revision of that state
 * @param cause the exception, shortened
 * @param failedMillis the time of the last failure, since 1970
 */
public record FailingEntity(
    String type,
    String id,
    String persistenceId,
    int shard,
    String step,
    long sequenceNr,
    String cause,
    long failedMillis) {

  /** A node lists and counts at most so many entities of one type. */
  public static final int MAX_OF_TYPE = 10_000;
}
