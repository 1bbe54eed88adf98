package io.troupe.simulator;

/**
 * Bugs in what surrounds the replicas, mostly in how it treats the disk. Production has none of
 * them. Tests plant them to see that they are found.
 */
public enum ShellBug {
  /** Writes that were refused for lack of space are taken for written. */
  IGNORES_REFUSED_WRITES,
  /** It syncs once more after a sync that failed, and believes that (R14). */
  SYNCS_AGAIN_AFTER_A_FAILURE,
  /** A log with a record that cannot be read is cut there (R15). */
  CUTS_AT_A_CORRUPT_RECORD,
  /** A record that cannot be read is left out. */
  LEAVES_OUT_A_CORRUPT_RECORD,
  /** It is not noticed that records are missing. */
  IGNORES_MISSING_RECORDS,
  /** All callers of a batch get the answer to its last command. */
  ANSWERS_AFTER_THE_BATCH,
  /** A snapshot that one leader began to send is completed with the bytes of another's (R37). */
  MIXES_SNAPSHOTS,
  /** A leader may rely on a node that has voted for another one since (R39). */
  SUPPORTS_A_DEPOSED_LEADER,
  /** A replica that starts anew votes as if it had promised nothing. */
  FORGETS_ITS_PROMISES,
  /** Support counts from when the answer arrived, not from when the question left. */
  COUNTS_SUPPORT_FROM_THE_ANSWER,
  /** Support is relied on for all of its time, as if clocks had the same speed. */
  IGNORES_DRIFT,
  /** Work that relies on a leader goes on when that hands over. */
  RELIES_ON_A_LEADER_THAT_HANDS_OVER
}
