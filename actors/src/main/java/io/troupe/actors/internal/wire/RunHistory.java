package io.troupe.actors.internal.wire;

import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The runs of a node on one data directory, as far as somebody knows them. Level 5.
 *
 * @param incarnation of the latest run, whose count may have grown since
 * @param takesPart whether that run has begun to store a vote or an entry. Unlike a count, this is
 *     told before it is durable
 * @param runs the last {@link #MAX_RUNS} runs that have counted anything, the oldest first
 * @param settled what runs up to this incarnation have promised need not be on the disk any more:
 *     the logs have got new names since, or an operator has accepted the loss. Mostly 0
 */
public record RunHistory(
    NodeId node,
    UUID directory,
    long incarnation,
    boolean takesPart,
    List<Run> runs,
    long settled) {
  public static final int MAX_RUNS = 32;

  /**
   * One run.
   *
   * @param count how often it has noted on its disk that it has stored votes or entries
   */
  public record Run(long incarnation, long count) {}

  public RunHistory {
    runs = List.copyOf(runs.subList(Math.max(0, runs.size() - MAX_RUNS), runs.size()));
  }

  /** Returns the count of a run; 0 if it is not listed. */
  public long countOf(long run) {
    for (int i = runs.size() - 1; i >= 0; i--) {
      if (runs.get(i).incarnation() == run) {
        return runs.get(i).count();
      }
    }
    return 0;
  }

  /** Returns the count of the latest run. */
  public long count() {
    return countOf(incarnation);
  }

  /** Returns this with at least so high a count of the latest run. */
  public RunHistory withCount(long count) {
    if (count <= count()) {
      return this;
    }
    List<Run> all = new ArrayList<>(runs);
    all.removeIf(run -> run.incarnation() == incarnation);
    all.add(new Run(incarnation, count));
    return new RunHistory(node, directory, incarnation, takesPart, all, settled);
  }

  /** Returns this, settled at least up to an incarnation. */
  public RunHistory settledUpTo(long run) {
    return new RunHistory(node, directory, incarnation, takesPart, runs, Math.max(settled, run));
  }

  public RunHistory unsettled() {
    return new RunHistory(node, directory, incarnation, takesPart, runs, 0);
  }

  public RunHistory takingPart() {
    return new RunHistory(node, directory, incarnation, true, runs, settled);
  }

  /** Returns this after another start. */
  public RunHistory startedAs(long next) {
    return new RunHistory(node, directory, next, false, runs, settled);
  }

  /** Returns all that this and another account of the same runs say. */
  public RunHistory merged(RunHistory other) {
    if (other.incarnation != incarnation) {
      return other.incarnation > incarnation
          ? other.settledUpTo(settled)
          : settledUpTo(other.settled);
    }
    return (other.takesPart ? takingPart() : this)
        .withCount(other.count())
        .settledUpTo(other.settled);
  }

  /** Returns whether this is certain to lack the last that another history has counted. */
  public boolean lacks(RunHistory other) {
    if (other.runs.isEmpty()) {
      return false;
    }
    Run last = other.runs.get(other.runs.size() - 1);
    boolean isBeforeList =
        runs.size() == MAX_RUNS && last.incarnation() < runs.getFirst().incarnation();
    return last.incarnation() > settled
        && !isBeforeList
        && countOf(last.incarnation()) < last.count();
  }

  /** Returns an upper bound of the bytes that this takes in an envelope. */
  public int encodedBytesAtMost() {
    return 128 + 24 * runs.size();
  }
}
