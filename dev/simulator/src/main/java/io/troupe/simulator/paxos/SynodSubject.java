package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Acceptor;
import io.troupe.protocols.paxos.Learner;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosMemory;
import io.troupe.protocols.paxos.PaxosOutput;
import io.troupe.protocols.paxos.Proposer;
import io.troupe.protocols.paxos.ProposerSettings;
import io.troupe.protocols.paxos.ReservedRounds;
import io.troupe.protocols.paxos.SynodMembers;
import io.troupe.simulator.ShellBug;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Holds the code that a simulation of the synod runs.
 *
 * @param acceptors makes acceptors
 * @param proposers makes proposers
 * @param learners makes learners
 * @param told what a node is told of the synod
 * @param remembered what comes back of a journal
 * @param shellBugs bugs that are planted in the shells of the roles
 */
public record SynodSubject(
    MakeAcceptor acceptors,
    MakeProposer proposers,
    MakeLearner learners,
    BiFunction<NodeId, SynodMembers, SynodMembers> told,
    UnaryOperator<List<PaxosEvent>> remembered,
    Set<ShellBug> shellBugs) {

  /** The production code. */
  public static final SynodSubject REAL =
      new SynodSubject(
          SynodSubject::acceptor,
          SynodSubject::proposer,
          SynodSubject::learner,
          (node, synod) -> synod,
          journal -> journal,
          Set.of());

  /** Makes acceptors. */
  public interface MakeAcceptor {
    SimulatedRole<PaxosInput, PaxosOutput> make(
        NodeId self,
        SynodMembers synod,
        ProposerSettings settings,
        PaxosMemory memory,
        long life,
        long nowNanos);
  }

  /** Makes proposers. */
  public interface MakeProposer {
    SimulatedRole<PaxosInput, PaxosOutput> make(
        NodeId self,
        SynodMembers synod,
        ProposerSettings settings,
        ReservedRounds reserved,
        long incarnation,
        RandomGenerator random);
  }

  /** Makes learners. */
  public interface MakeLearner {
    SimulatedRole<PaxosInput, PaxosOutput> make(
        NodeId self, SynodMembers synod, ProposerSettings settings, long nowNanos);
  }

  /** Production's acceptor. */
  public static SimulatedRole<PaxosInput, PaxosOutput> acceptor(
      NodeId self,
      SynodMembers synod,
      ProposerSettings settings,
      PaxosMemory memory,
      long life,
      long nowNanos) {
    Acceptor acceptor = new Acceptor(self, synod, settings, memory, life, nowNanos);
    return new SimulatedRole<>() {
      @Override
      public List<PaxosOutput> on(PaxosInput input, long nanos) {
        return acceptor.on(input, nanos);
      }

      @Override
      public long wakeAtNanos() {
        return acceptor.wakeAtNanos();
      }
    };
  }

  /** Production's proposer. */
  public static SimulatedRole<PaxosInput, PaxosOutput> proposer(
      NodeId self,
      SynodMembers synod,
      ProposerSettings settings,
      ReservedRounds reserved,
      long incarnation,
      RandomGenerator random) {
    Proposer proposer = new Proposer(self, synod, settings, reserved, incarnation, random);
    return new SimulatedRole<>() {
      @Override
      public List<PaxosOutput> on(PaxosInput input, long nowNanos) {
        return proposer.on(input, nowNanos);
      }

      @Override
      public long wakeAtNanos() {
        return proposer.wakeAtNanos();
      }
    };
  }

  /** Production's learner. */
  public static SimulatedRole<PaxosInput, PaxosOutput> learner(
      NodeId self, SynodMembers synod, ProposerSettings settings, long nowNanos) {
    Learner learner = new Learner(self, synod, settings, nowNanos);
    return new SimulatedRole<>() {
      @Override
      public List<PaxosOutput> on(PaxosInput input, long nanos) {
        return learner.on(input, nanos);
      }

      @Override
      public long wakeAtNanos() {
        return learner.wakeAtNanos();
      }
    };
  }

  /** Returns the same subject with other acceptors. */
  public SynodSubject withAcceptors(MakeAcceptor others) {
    return new SynodSubject(others, proposers, learners, told, remembered, shellBugs);
  }

  /** Returns the same subject with other proposers. */
  public SynodSubject withProposers(MakeProposer others) {
    return new SynodSubject(acceptors, others, learners, told, remembered, shellBugs);
  }

  /** Returns the same subject with other learners. */
  public SynodSubject withLearners(MakeLearner others) {
    return new SynodSubject(acceptors, proposers, others, told, remembered, shellBugs);
  }

  /** Returns the same subject, but nodes are told something else about the synod. */
  public SynodSubject telling(BiFunction<NodeId, SynodMembers, SynodMembers> other) {
    return new SynodSubject(acceptors, proposers, learners, other, remembered, shellBugs);
  }

  /** Returns the same subject, but something else comes back from a journal. */
  public SynodSubject remembering(UnaryOperator<List<PaxosEvent>> other) {
    return new SynodSubject(acceptors, proposers, learners, told, other, shellBugs);
  }

  /** Returns the same subject, in a shell with planted bugs. */
  public SynodSubject withShellBugs(ShellBug... some) {
    return new SynodSubject(acceptors, proposers, learners, told, remembered, Set.of(some));
  }
}
