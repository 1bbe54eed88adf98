package io.troupe.sharding.internal.base.pekko;

/** Hears how the recoveries of one entity go, on the entity's thread. */
public interface RecoveryListener {

  /** The actor has started, and is ready for its first message. */
  default void created() {}

  /** A permit to recover is on its way to the actor. Called on another thread. */
  default void gotPermit() {}

  /** The end of this recovery will not be reported: the actor has stopped, or hides it. */
  default void unwatched() {}

  void recovered();

  void failed(FailedRecovery failure);

  /** The actor has ended after a step of its recovery. That is a failure unless it was stopped. */
  void endedDuring(FailedRecovery step);
}
