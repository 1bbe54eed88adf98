package io.troupe.sharding.internal.node.job;

/** The kinds of job: which of them exclude each other, and what to do if a result is unknown. */
public enum JobKind {
  /** The beginning of a store, a drain, an admission, the replacement of a disk, or a recovery. */
  MEMBERS("", "See `troupe status`, or ask for it again"),

  /** A lock in the ring group lets one backup run in the whole cluster. */
  BACKUP("", "`troupe backup list TARGET` shows whether the backup is complete"),

  RESTORE("a restore", "Run `troupe backup restore SOURCE` again, on any node, to go on"),
  EXPORT(JobKind.TRANSFER, "If the file exists, it is complete"),

  /** An application may run several at once, one for each of its journals. */
  EVENT_COPY("", "What was written stays, and a repetition goes on from there"),

  /** An import, or a copy from or into other plugins. */
  COPY(JobKind.TRANSFER, "What was written stays, and a repetition goes on from there"),

  /** A step of a migration, which the node that copies carries out. */
  MIGRATION("", "It may go on by itself: see `troupe migrate status`"),
  REHEARSAL("a rehearsal", "It has changed nothing: run it again"),

  /** A mend or its plan. Two of them could not recover the same entity at once. */
  MEND("a repair", "Each entity is repaired wholly or not at all: repeat the repair"),

  SEARCH("a search for failing entities", "It has changed nothing: run it again"),

  ERASURE("", "Ask for it again"),

  /** A view goes on without an entity. */
  LEAVE_OUT("", "Ask for it again"),

  /** Pausing or resuming calls. */
  PAUSE("", "Some shards may have it and others not: ask for it again"),

  /** The deletion of a send or a timer, or the retry or failure of a call. */
  DROP("", "`troupe entity TYPE ID` shows whether it still waits");

  private static final String TRANSFER = "an export, import or copy job";

  private final String oneAtATime;
  private final String ifUnknown;

  /**
   * @param oneAtATime names the jobs of which a node runs only one; empty if there is no such limit
   * @param ifUnknown the advice for a job that has ended in the middle
   */
  JobKind(String oneAtATime, String ifUnknown) {
    this.oneAtATime = oneAtATime;
    this.ifUnknown = ifUnknown;
  }

  boolean isExclusive() {
    return !oneAtATime.isEmpty();
  }

  boolean excludes(JobKind other) {
    return isExclusive() && oneAtATime.equals(other.oneAtATime);
  }

  String oneAtATime() {
    return oneAtATime;
  }

  String ifUnknown() {
    return ifUnknown;
  }

  /** Returns the part of an action that anybody may see. A file may be named after a user. */
  String withoutLocation(String action) {
    return switch (this) {
      case EXPORT, COPY, EVENT_COPY, RESTORE -> action.split(" ", 2)[0];
      case MIGRATION, MEMBERS, BACKUP, REHEARSAL, MEND, SEARCH, ERASURE, LEAVE_OUT, PAUSE, DROP ->
          action;
    };
  }
}
