package io.troupe.bench.size;

/** The requests to a {@link SizeMain}, with the words that follow them. */
enum Step {
  /** Is answered at once. */
  STARTED,
  /** PER_SECOND: changes the rate of the callers, and gives the latencies at the rate before. */
  CALL,
  /** FROM COUNT: wakes so many entities, one after the other, and gives the latencies. */
  WAKE,
  /**
   * FROM COUNT SECONDS: wakes these entities at least once and for so long, and repeats an ask that
   * fails.
   */
  WARM_UP,
  /** Creates the table for the offsets of projections in PostgreSQL. */
  CREATE_OFFSETS,
  /** EVENTS: starts this node's workers of a new projection, which handle so many events each. */
  BEGIN_REPLAY,
  /** Is answered when those workers have ended. */
  END_REPLAY,
  /** Is answered when this node is ready, and all replicas count. From here on, only for Troupe. */
  WHOLE,
  /** Stores the dataset, and gives its bytes. */
  FILL,
  /** Gives each shard three replicas. */
  GROW,
  /** Is answered when the engine has no compaction to do. */
  COMPACTED,
  /** NODE: rebuilds the node that has lost its disk. */
  REPLACE,
  /** URI: takes a full backup. */
  BACK_UP,
  /** Is answered when this node, which waits for a restore, knows where the shards are. */
  PLACED,
  /** URI: restores the backup. */
  RESTORE,
  /** LIMIT: reads so many events by slices, and gives their checksum. */
  READ_ALL,
  /** TAGS LIMIT: reads so many events of each of the first tags, and gives their checksum. */
  READ_TAGS,
  /** Fails unless a sample of the durable states is right. */
  CHECK_STATES
}
