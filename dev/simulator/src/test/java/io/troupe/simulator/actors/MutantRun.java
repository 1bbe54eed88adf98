package io.troupe.simulator.actors;

import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.downing.DowningSimulations;
import io.troupe.simulator.raft.RaftScenario;
import io.troupe.simulator.raft.RaftSimulation;

/** Runs scenarios on the code that this class was loaded with. */
public final class MutantRun {
  private MutantRun() {}

  /** Returns what a run of real actors finds, or an empty string. */
  public static String violationOfActors(long seed) {
    return violationOf(() -> ActorSimulations.GROUP.run(seed));
  }

  /** Returns what a run finds in which no old copy of a disk is put back, or an empty string. */
  public static String violationOfOwnDisks(long seed) {
    return violationOf(() -> ActorSimulations.OWN_DISKS.run(seed));
  }

  /** Returns what a run with an old copy of a disk finds, or an empty string. */
  public static String violationOfOldCopies(long seed) {
    return violationOf(() -> ActorSimulations.OLD_COPIES.run(seed));
  }

  /** Returns what a run of entities finds, or an empty string. */
  public static String violationOfEntities(long seed) {
    return violationOf(() -> ActorSimulations.ENTITIES.run(seed));
  }

  /** Returns what the waking of a deposed leader finds, or an empty string. */
  public static String violationOfDeposedLeader(long seed) {
    return violationOf(() -> BroughtSupportTest.wakeDeposedLeader((int) seed));
  }

  /** Returns what a run of entities whose ids are read finds, or an empty string. */
  public static String violationOfReaders(long seed) {
    return violationOf(() -> ActorSimulations.READERS.run(seed));
  }

  /** Returns what a run of the store's plugins through long outages finds, or an empty string. */
  public static String violationOfPlugins(long seed) {
    return violationOf(() -> ActorSimulations.STORE.run(seed));
  }

  /** Returns what such a run finds if its outages leave silent connections, or an empty string. */
  public static String violationOfConnections(long seed) {
    return violationOf(() -> ActorSimulations.CONNECTIONS.run(seed));
  }

  /** Returns what a run of transfers by keys, sends and timers finds, or an empty string. */
  public static String violationOfTransfers(long seed) {
    return violationOf(() -> ActorSimulations.TRANSFERS.run(seed));
  }

  /** Returns what a run of transfers finds that loses replies for long, or an empty string. */
  public static String violationOfLostReplies(long seed) {
    boolean losesReplies =
        TransferScenario.draw(seed).outages().stream()
            .filter(outage -> outage.length().compareTo(RowLimits.SHORT_RETENTION) > 0)
            .anyMatch(outage -> outage.faults().contains(new StoreFault.RepliesLost()));
    return losesReplies ? violationOfTransfers(seed) : "";
  }

  /** Returns what a run of calls to another system finds, or an empty string. */
  public static String violationOfCalls(long seed) {
    return violationOf(() -> ActorSimulations.CALLS.run(seed));
  }

  /** Returns what a run of operators who stop nodes finds, or an empty string. */
  public static String violationOfStops(long seed) {
    return violationOf(() -> ActorSimulations.STOPS.run(seed));
  }

  /** Returns what a run of several faults at once and their repair finds, or an empty string. */
  public static String violationOfRepairs(long seed) {
    return violationOf(() -> ActorSimulations.REPAIRS.run(seed));
  }

  /** Returns what a run of entities with backups finds, or an empty string. */
  public static String violationOfBackups(long seed) {
    return violationOf(() -> ActorSimulations.BACKUPS.run(seed));
  }

  /** Returns what a run of a group that moves finds, of the protocol alone; or an empty string. */
  public static String violationOfMembers(long seed) {
    RaftScenario scenario = RaftScenario.draw(seed);
    return scenario.moves() ? violationOf(() -> RaftSimulation.run(scenario)) : "";
  }

  /** Returns what a run of a group with leases finds, of the protocol alone; or an empty string. */
  public static String violationOfLeases(long seed) {
    RaftScenario scenario = RaftScenario.draw(seed);
    return scenario.leases() ? violationOf(() -> RaftSimulation.run(scenario)) : "";
  }

  /** Returns what a run with lost states finds, of the protocol alone; or an empty string. */
  public static String violationOfLocalFaults(long seed) {
    RaftScenario scenario = RaftScenario.draw(seed);
    return scenario.hasLocalFaults() ? violationOf(() -> RaftSimulation.run(scenario)) : "";
  }

  /** Returns what a run of the downing provider's decisions finds, or an empty string. */
  public static String violationOfDowning(long seed) {
    return violationOf(() -> DowningSimulations.DOWNING.run(seed));
  }

  private static String violationOf(Runnable run) {
    try {
      run.run();
      return "";
    } catch (InvariantViolation found) {
      return found.invariant() + ": " + found.finding();
    }
  }
}
