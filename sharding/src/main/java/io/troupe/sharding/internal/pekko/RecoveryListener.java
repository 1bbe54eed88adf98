package io.troupe.sharding.internal.pekko;

/** Hears how the recoveries of one entity end, on the entity's thread. */
public interface RecoveryListener {

  void recovered();

  void failed(FailedRecovery failure);

  /** The actor has ended after a step of its recovery. That is a failure unless it was stopped. */
  void endedDuring(FailedRecovery step);
}
