package io.troupe.simulator.actors;

/** Something that must happen sometimes in a suite of {@link RepairSimulation}s (L4). */
public enum RepairCase {
  DAMAGED_STATE_LEFT_OUT,
  LAST_COPY_LEFT_OUT_FOR_OTHER_SHARDS,
  WHOLE_STATE_GIVEN_UP,
  STALE_BEYOND_THE_LOGS,
  SHARD_WHOLE_NOWHERE,
  SHARD_MOVED,
  ABSENT_NODE_REPLACED,
  ADVISED_TO_WAIT,
  ADVISED_TO_START_NODES,
  ADVISED_TO_RECOVER,
  ADVISED_TO_RESTORE,
  DISK_REPLACED,
  RECOVERED,
  WRITES_GIVEN_UP
}
