package io.troupe.actors.internal.node;

import io.troupe.actors.internal.common.DeadLetterActor;
import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.replica.ReplicaDeletion;
import io.troupe.actors.internal.transport.GatewayActor;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.transport.GatewaySetup;
import io.troupe.actors.internal.transport.GatewayTurns;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /system/troupe}: the root of Troupe in one ActorSystem. Has the gateway and the
 * supervisor; where Pekko Cluster runs, tells the gateway of its members.
 */
final class NodeActor extends AbstractBehavior<NodeCommand> {
  static final String NAME = "troupe";
  static final String GATEWAY = "gateway";

  private static final Logger LOG = LoggerFactory.getLogger(NodeActor.class);

  /** Makes the gateway's setup, given who is to be told of a duplicate of this node. */
  interface GatewayPlan {
    GatewaySetup setup(Consumer<String> onDuplicate);
  }

  private final GatewayTurns gateway = new GatewayTurns();
  private final ActorRef<Object> gatewayActor;
  private final ActorRef<SupervisorCommand> supervisor;

  private NodeActor(ActorContext<NodeCommand> context, GatewayPlan plan) {
    super(context);
    ActorRef<NodeCommand> self = context.getSelf();
    GatewaySetup setup = plan.setup(address -> self.tell(new NodeCommand.DuplicateFound(address)));
    this.gatewayActor =
        context.spawn(GatewayActor.create(setup, gateway), GATEWAY, TroupeDispatcher.SELECTOR);
    this.supervisor =
        context.spawn(
            SupervisorActor.create(setup.self(), setup.surroundings()::nanoTime),
            "keeper", // the path that releases have
            TroupeDispatcher.SELECTOR);
    String path = self.path().toStringWithoutAddress() + "/";
    context.spawn(DeadLetterActor.create(path), "dead-letters", TroupeDispatcher.SELECTOR);
    if (context.getSystem().settings().classicSettings().HasCluster()) {
      // Not those who leave: the gateway would look for them for ever.
      follow(ClusterEvent.MemberJoined.class, NodeCommand.Found::new);
      follow(ClusterEvent.MemberWeaklyUp.class, NodeCommand.Found::new);
      follow(ClusterEvent.MemberUp.class, NodeCommand.Found::new);
      follow(ClusterEvent.MemberRemoved.class, NodeCommand.Removed::new);
    }
  }

  static Behavior<NodeCommand> create(GatewayPlan plan) {
    return Behaviors.setup(context -> new NodeActor(context, plan));
  }

  private <E extends ClusterEvent.MemberEvent> void follow(
      Class<E> events, Function<String, NodeCommand> ofAddress) {
    ActorRef<E> members =
        getContext()
            .messageAdapter(events, event -> ofAddress.apply(event.member().address().toString()));
    // Typed subscriptions pass an actor on the default dispatcher, which may be blocked.
    Cluster.get(Adapter.toClassic(getContext().getSystem()))
        .subscribe(Adapter.toClassic(members), ClusterEvent.initialStateAsEvents(), events);
  }

  @Override
  public Receive<NodeCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(NodeCommand.Start.class, this::onStart)
        .onMessage(NodeCommand.End.class, this::onEnd)
        .onMessage(NodeCommand.Delete.class, this::onDelete)
        .onMessage(NodeCommand.Found.class, this::onFound)
        .onMessage(NodeCommand.Removed.class, this::onRemoved)
        .onMessage(NodeCommand.DuplicateFound.class, this::onDuplicateFound)
        .build();
  }

  private Behavior<NodeCommand> onStart(NodeCommand.Start start) {
    supervisor.tell(
        new SupervisorCommand.Start(
            start.id().toString(), start.plan().children(gateway, supervisor)));
    return this;
  }

  private Behavior<NodeCommand> onEnd(NodeCommand.End end) {
    gateway.tell(new GatewayCommand.Forget(end.id()));
    supervisor.tell(new SupervisorCommand.End(end.id().toString(), end.done()));
    return this;
  }

  private Behavior<NodeCommand> onDelete(NodeCommand.Delete delete) {
    Adapter.actorOf(getContext(), ReplicaDeletion.props(delete.what()));
    return this;
  }

  private Behavior<NodeCommand> onFound(NodeCommand.Found found) {
    gatewayActor.tell(new GatewayCommand.Found(found.address()));
    return this;
  }

  private Behavior<NodeCommand> onRemoved(NodeCommand.Removed removed) {
    gatewayActor.tell(new GatewayCommand.Removed(removed.address()));
    return this;
  }

  private Behavior<NodeCommand> onDuplicateFound(NodeCommand.DuplicateFound found) {
    String what =
        "the node at "
            + found.address()
            + " already has this node's id: give each node its own troupe.node-id, and each cluster"
            + " its own name, that of its ActorSystems";
    LOG.error(what);
    supervisor.tell(new SupervisorCommand.Stop(what));
    return this;
  }
}
