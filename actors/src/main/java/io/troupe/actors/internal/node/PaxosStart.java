package io.troupe.actors.internal.node;

import static io.troupe.protocols.paxos.PaxosRole.ACCEPTOR;
import static io.troupe.protocols.paxos.PaxosRole.LEARNER;
import static io.troupe.protocols.paxos.PaxosRole.PROPOSER;

import io.troupe.actors.Decision;
import io.troupe.actors.RegisterOutcome;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedRegister;
import io.troupe.actors.Synod;
import io.troupe.actors.SynodSpec;
import io.troupe.actors.internal.common.Awaited;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.paxos.PaxosSettings;
import io.troupe.actors.internal.paxos.QuorumChoice;
import io.troupe.actors.internal.paxos.RoleContext;
import io.troupe.actors.internal.paxos.RoleJournal;
import io.troupe.actors.internal.paxos.RoleMail;
import io.troupe.actors.internal.paxos.SupervisedRole;
import io.troupe.actors.internal.paxos.register.RegisterAcceptorActor;
import io.troupe.actors.internal.paxos.register.RegisterHandle;
import io.troupe.actors.internal.paxos.register.RegisterProposerActor;
import io.troupe.actors.internal.paxos.register.RegisterSetup;
import io.troupe.actors.internal.paxos.synod.AcceptorActor;
import io.troupe.actors.internal.paxos.synod.LearnerActor;
import io.troupe.actors.internal.paxos.synod.ProposerActor;
import io.troupe.actors.internal.paxos.synod.SynodHandle;
import io.troupe.actors.internal.paxos.synod.SynodSetup;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.SynodMembers;
import io.troupe.protocols.quorum.QuorumSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** Starts the roles of Paxos on a node. Every node proposes and learns; the members accept. */
final class PaxosStart {
  private final NodeId self;
  private final TroupeSettings settings;
  private final NodeJournal journal;
  private final Surroundings surroundings;
  private final ActorRef<NodeCommand> node;
  private final BeginPermit beginPermit;
  private final ByteBudget requests;
  private final Consumer<Callers<?, ?>> onCallers;
  private final Set<Addressee> started = new HashSet<>();

  /**
   * @param onCallers is told of those for whom the node cares
   */
  PaxosStart(
      NodeId self,
      TroupeSettings settings,
      NodeJournal journal,
      Surroundings surroundings,
      ActorRef<NodeCommand> node,
      BeginPermit beginPermit,
      ByteBudget requests,
      Consumer<Callers<?, ?>> onCallers) {
    this.self = self;
    this.settings = settings;
    this.journal = journal;
    this.surroundings = surroundings;
    this.node = node;
    this.beginPermit = beginPermit;
    this.requests = requests;
    this.onCallers = onCallers;
  }

  <V> Synod<V> synod(SynodSpec<V> spec) {
    Start<Decision<V>> start =
        new Start<>(Addressee.synod(spec.id()), new SynodHandle.Outcomes<>());
    SynodMembers synod = new SynodMembers(start.quorums, start.quorums.members());
    PaxosSettings bounds = settings.paxos();
    SynodHandle<V> handle = new SynodHandle<>(spec, start.callers, surroundings);
    start.roles(context -> {
      SynodSetup setup =
          new SynodSetup(context, synod, bounds.synod(), bounds.requestTimeoutNanos());
      start.persistent(PROPOSER, journal -> ProposerActor.props(setup, journal));
      start.persistent(ACCEPTOR, journal -> AcceptorActor.props(setup, journal));
      start.typed(LEARNER, LearnerActor.create(setup, handle::learned));
    });
    return handle;
  }

  <S> ReplicatedRegister<S> register(RegisterSpec<S> spec) {
    Start<RegisterOutcome<S>> start =
        new Start<>(Addressee.register(spec.id()), new RegisterHandle.Outcomes<>());
    PaxosSettings bounds = settings.paxos();
    start.roles(context -> {
      RegisterSetup setup = new RegisterSetup(context, start.quorums, bounds.register());
      start.persistent(PROPOSER, journal -> RegisterProposerActor.props(setup, journal));
      start.persistent(
          ACCEPTOR,
          journal -> RegisterAcceptorActor.props(setup, journal, bounds.compactAfterEvents()));
    });
    return new RegisterHandle<>(spec, start.callers);
  }

  /** The start of the roles of one synod, or of the registers of one name. */
  private final class Start<O> {
    private final Addressee id;
    private final QuorumSystem quorums;
    private final JournalPlugin plugin;
    private final Callers<Awaited, O> callers;
    private final List<SupervisorActor.Child> children = new ArrayList<>();

    private Start(Addressee id, Callers.Outcomes<O> outcomes) {
      this.id = id;
      this.quorums = QuorumChoice.read(settings.config(), id);
      if (started.contains(id)) {
        throw new IllegalStateException(id + " is already started on this node");
      }
      this.plugin = journal.plugin();
      this.callers =
          new Callers<>(
              id.toString(),
              settings.paxos().callers(),
              requests,
              outcomes,
              surroundings::nanoTime);
      started.add(id);
      onCallers.accept(callers);
    }

    /**
     * Has the node start the roles.
     *
     * @param plan adds each of them
     */
    private void roles(Consumer<RoleContext> plan) {
      BooleanSupplier permit = beginPermit.of(id);
      node.tell(
          new NodeCommand.Start(
              id,
              (gateway, supervisor) -> {
                RoleMail mail = new RoleMail(self, gateway);
                gateway.tell(new GatewayCommand.Register(id, mail));
                plan.accept(
                    new RoleContext(id.name(), self, surroundings, permit, mail, supervisor));
                return children;
              }));
    }

    /** Adds a role that has a memory, unless it is that of an acceptor and this is no member. */
    private void persistent(PaxosRole role, Function<RoleJournal, Props> props) {
      if (role != ACCEPTOR || quorums.members().contains(self)) {
        String persistenceId = id.persistenceId(role.toString(), self);
        Props actor = props.apply(new RoleJournal(persistenceId, plugin));
        children.add(
            new SupervisedRole(
                role,
                callers,
                (supervisor, name) -> Adapter.toTyped(Adapter.actorOf(supervisor, actor, name))));
      }
    }

    private void typed(PaxosRole role, Behavior<Object> actor) {
      children.add(
          new SupervisedRole(
              role,
              callers,
              (supervisor, name) -> supervisor.spawn(actor, name, TroupeDispatcher.SELECTOR)));
    }
  }
}
