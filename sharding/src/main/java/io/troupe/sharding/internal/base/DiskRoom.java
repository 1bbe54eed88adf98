package io.troupe.sharding.internal.base;

/** The room on this node's disk, which decides how much work the space of deleted data is worth. */
public enum DiskRoom {
  AMPLE,
  /** Health asks for room, and writes go on. This may last for months. */
  LOW,
  /** The reserve is reached. */
  SHORT
}
