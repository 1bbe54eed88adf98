package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.ReservedRounds;
import io.troupe.protocols.paxos.register.RegisterAcceptor;
import io.troupe.protocols.paxos.register.RegisterEvent;
import io.troupe.protocols.paxos.register.RegisterInput;
import io.troupe.protocols.paxos.register.RegisterMemory;
import io.troupe.protocols.paxos.register.RegisterOutput;
import io.troupe.protocols.paxos.register.RegisterProposer;
import io.troupe.protocols.paxos.register.RegisterSettings;
import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.simulator.ShellBug;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Holds the code that a simulation of registers runs.
 *
 * @param acceptors makes acceptors
 * @param proposers makes proposers
 * @param remembered what comes back of a journal
 * @param shellBugs bugs that are planted in the shells of the roles
 */
public record RegisterSubject(
    MakeAcceptor acceptors,
    MakeProposer proposers,
    UnaryOperator<List<RegisterEvent>> remembered,
    Set<ShellBug> shellBugs) {

  /** The production code. */
  public static final RegisterSubject REAL =
      new RegisterSubject(
          RegisterSubject::acceptor, RegisterSubject::proposer, journal -> journal, Set.of());

  /** Makes acceptors. */
  public interface MakeAcceptor {
    SimulatedRole<RegisterInput, RegisterOutput> make(
        NodeId self,
        QuorumSystem quorums,
        RegisterSettings settings,
        RegisterMemory memory,
        long life,
        long nowNanos);
  }

  /** Makes proposers. */
  public interface MakeProposer {
    SimulatedRole<RegisterInput, RegisterOutput> make(
        NodeId self,
        QuorumSystem quorums,
        RegisterSettings settings,
        ReservedRounds reserved,
        long incarnation,
        RandomGenerator random);
  }

  /** Production's acceptor. */
  public static SimulatedRole<RegisterInput, RegisterOutput> acceptor(
      NodeId self,
      QuorumSystem quorums,
      RegisterSettings settings,
      RegisterMemory memory,
      long life,
      long nowNanos) {
    RegisterAcceptor acceptor =
        new RegisterAcceptor(self, quorums, settings, memory, life, nowNanos);
    return new SimulatedRole<>() {
      @Override
      public List<RegisterOutput> on(RegisterInput input, long nanos) {
        return acceptor.on(input, nanos);
      }

      @Override
      public long wakeAtNanos() {
        return acceptor.wakeAtNanos();
      }
    };
  }

  /** Production's proposer. */
  public static SimulatedRole<RegisterInput, RegisterOutput> proposer(
      NodeId self,
      QuorumSystem quorums,
      RegisterSettings settings,
      ReservedRounds reserved,
      long incarnation,
      RandomGenerator random) {
    RegisterProposer proposer =
        new RegisterProposer(self, quorums, settings, reserved, incarnation, random);
    return new SimulatedRole<>() {
      @Override
      public List<RegisterOutput> on(RegisterInput input, long nowNanos) {
        return proposer.on(input, nowNanos);
      }

      @Override
      public long wakeAtNanos() {
        return proposer.wakeAtNanos();
      }
    };
  }

  /** Returns the same subject with other acceptors. */
  public RegisterSubject withAcceptors(MakeAcceptor others) {
    return new RegisterSubject(others, proposers, remembered, shellBugs);
  }

  /** Returns the same subject with other proposers. */
  public RegisterSubject withProposers(MakeProposer others) {
    return new RegisterSubject(acceptors, others, remembered, shellBugs);
  }

  /** Returns the same subject, but something else comes back from a journal. */
  public RegisterSubject remembering(UnaryOperator<List<RegisterEvent>> other) {
    return new RegisterSubject(acceptors, proposers, other, shellBugs);
  }

  /** Returns the same subject, in a shell with planted bugs. */
  public RegisterSubject withShellBugs(ShellBug... some) {
    return new RegisterSubject(acceptors, proposers, remembered, Set.of(some));
  }
}
