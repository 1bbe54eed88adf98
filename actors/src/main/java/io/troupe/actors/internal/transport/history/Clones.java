package io.troupe.actors.internal.transport.history;

import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.RunHistory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a node of a clone from a node on an old copy of its disk. A clone is a second cluster that
 * has run on copies of several disks. Each list has the histories that one node holds, its own
 * first. Pure.
 */
public final class Clones {
  private Clones() {}

  /**
   * Returns whether two nodes belong to different clusters.
   *
   * @param running of a node whose latest run is known to go on
   * @param visitor from a hello, which may be late
   */
  public static boolean areApart(List<RunHistory> running, List<RunHistory> visitor) {
    if (running.isEmpty() || visitor.isEmpty()) {
      return false;
    }
    return knowsLaterRun(visitor, running.get(0))
        || (forks(running, visitor) > 1
            && !confirms(running, visitor.get(0))
            && !confirms(visitor, running.get(0)));
  }

  /** Returns the histories of a peer that answers, from the hello by which it was met. */
  public static List<RunHistory> ofPeer(Hello met) {
    RunHistory own =
        met.histories().stream()
            .findFirst()
            .orElseGet(() ->
                new RunHistory(met.node(), met.directory(), met.incarnation(), true, List.of(), 0));
    return Stream.concat(Stream.of(own.takingPart()), met.histories().stream().skip(1)).toList();
  }

  /**
   * A run that has begun while the original still runs is that of a copy. A run that has not taken
   * part may itself be an old copy, whose clock was set back.
   */
  private static boolean knowsLaterRun(List<RunHistory> known, RunHistory running) {
    long latest = Math.max(running.incarnation(), running.settled());
    return running.takesPart()
        && find(known, running).stream()
            .flatMap(it -> it.runs().stream())
            .anyMatch(run -> run.incarnation() > latest);
  }

  private static long forks(List<RunHistory> some, List<RunHistory> others) {
    return some.stream()
        .filter(one -> find(others, one).filter(other -> fork(one, other)).isPresent())
        .count();
  }

  /** An old copy agrees with its witness on the witness's own directory. */
  private static boolean confirms(List<RunHistory> known, RunHistory own) {
    return find(known, own).filter(it -> !fork(own, it)).isPresent();
  }

  /** A clone from live snapshots has settled its forks, so settled forks count too. */
  private static boolean fork(RunHistory one, RunHistory other) {
    return Fork.between(one.unsettled(), other.unsettled()).isPresent();
  }

  private static Optional<RunHistory> find(List<RunHistory> known, RunHistory wanted) {
    return known.stream().filter(it -> it.directory().equals(wanted.directory())).findAny();
  }
}
