package io.troupe.actors.spi;

/** Says for whom a node's disk has room to keep the log of a {@link SizedState}. */
public enum LogRoom {
  /** For members that are absent, too. */
  AMPLE,
  /** Only for the replicas that this node is rebuilding. */
  LOW,
  /** Only for those, and within {@code max-log-bytes}. */
  SHORT
}
