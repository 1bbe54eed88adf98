package io.troupe.sharding.spi;

import java.time.Duration;
import java.util.Optional;

/**
 * The progress of one worker of a projection.
 *
 * @param offset the stored one; empty at the beginning
 * @param node where its last worker has run; empty if none has
 * @param failure the class of the exception, if the state is {@code FAILING}
 * @param lag empty if it reads no query of this store that Troupe recognises, or a shard is silent
 * @param next where the worker stands, if the state is {@code FAILING} and the lag shows an event
 */
public record ProjectionStatus(
    String name,
    String key,
    State state,
    Optional<Object> offset,
    Optional<String> node,
    Optional<String> failure,
    Optional<Lag> lag,
    Optional<Next> next) {

  /**
   * The first event or change after the stored offset.
   *
   * @param sequenceNr of a durable state: its revision
   * @param offset a reset to this offset skips this event, and no other
   */
  public record Next(String persistenceId, long sequenceNr, long offset) {}

  /** The states of a worker. */
  public enum State {
    /** A worker has started, and has not said that it has ended. Its node may have died. */
    RUNNING,
    PAUSED,
    /** An attempt has failed, and no offset was stored after it. */
    FAILING,
    /** Its last worker has ended, or none has started. */
    STOPPED,
    /** An import that has not ended holds it. */
    IMPORTING
  }

  /**
   * The events or changes after the stored offset.
   *
   * @param hasMore whether more may wait than were counted
   * @param age of the oldest that waits; zero if none does
   */
  public record Lag(long waiting, boolean hasMore, Duration age) {}
}
