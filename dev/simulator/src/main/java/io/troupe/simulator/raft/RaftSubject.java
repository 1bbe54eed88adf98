package io.troupe.simulator.raft;

import io.troupe.simulator.ShellBug;
import java.util.Set;

/**
 * Holds the code that a simulation runs.
 *
 * @param factory makes the replicas
 * @param shellBugs bugs that are planted in the shells of the replicas
 */
public record RaftSubject(SimulatedReplica.Factory factory, Set<ShellBug> shellBugs) {
  /** The production code. */
  public static final RaftSubject REAL = of(SimulatedReplica::real);

  public RaftSubject {
    shellBugs = Set.copyOf(shellBugs);
  }

  /** Returns other replicas, in a shell without planted bugs. */
  public static RaftSubject of(SimulatedReplica.Factory factory) {
    return new RaftSubject(factory, Set.of());
  }

  /** Returns production's replicas, in a shell with planted bugs. */
  public static RaftSubject withShellBugs(ShellBug... shellBugs) {
    return new RaftSubject(SimulatedReplica::real, Set.of(shellBugs));
  }
}
