package io.troupe.simulator.group;

import io.troupe.protocols.NodeId;
import io.troupe.simulator.Fault;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.FaultyWorld;
import io.troupe.simulator.SimulatedNetwork;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.VirtualTime;
import io.troupe.simulator.Wrapper;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The nodes of a run and the network between them.
 *
 * @param <N> the protocol's nodes
 * @param <M> the messages between them
 */
public class SimulatedGroup<N extends SimulatedNode<?, ?, M>, M>
    implements FaultyWorld, SimulatedNetwork.Receiver<SentMessage<M>> {
  /** Makes the node {@code id}, which sends its messages through {@code sender}. */
  public interface Founder<N, M> {
    N found(NodeId id, SimulatedNode.Sender<M> sender);
  }

  private final World world;
  private final List<NodeId> ids;
  private final List<N> members = new ArrayList<>();
  private final SimulatedNetwork<SentMessage<M>> network;

  @SuppressWarnings("this-escape") // nothing calls back before the simulation starts
  public SimulatedGroup(World world, FaultPlan plan, List<NodeId> ids, Founder<N, M> founder) {
    this.world = world;
    this.ids = ids;
    this.network =
        new SimulatedNetwork<>(
            world.time(),
            plan.network(),
            plan.schedule(),
            world.seed().stream("network"),
            world.coverage(),
            this);
    ids.forEach(id -> members.add(founder.found(id, this::send)));
  }

  /** Returns the names of so many nodes: n1, n2 and so on. */
  public static List<NodeId> names(int nodes) {
    return IntStream.rangeClosed(1, nodes).mapToObj(n -> new NodeId("n" + n)).toList();
  }

  final void start() {
    members.forEach(SimulatedNode::restart);
  }

  /** Ends all faults, as far as they can end. */
  public final void heal() {
    world.trace().record("-", "heal", "all faults end");
    network.heal();
    members.forEach(SimulatedNode::heal);
  }

  public final List<N> members() {
    return members;
  }

  /** Returns the nodes that have not lost their data. */
  public final List<N> in() {
    return members.stream().filter(node -> !node.isOut()).toList();
  }

  public final N member(NodeId id) {
    return members.get(ids.indexOf(id));
  }

  private void send(NodeId from, int senderLife, NodeId to, M message) {
    network.send(from, to, new SentMessage<>(senderLife, member(to).incarnation(), message));
  }

  @Override
  public final void receive(NodeId from, NodeId to, SentMessage<M> sent) {
    N receiver = member(to);
    if (receiver.isUp() && member(from).incarnation() != sent.senderLife()) {
      world.coverage().count(Sometimes.MESSAGE_FROM_EARLIER_LIFE);
    }
    if (receiver.isUp() && receiver.incarnation() != sent.receiverLife()) {
      world.coverage().count(Sometimes.MESSAGE_TO_EARLIER_LIFE);
    }
    receiver.receive(from, sent.senderLife(), sent.message());
  }

  @Override
  public final String kindOf(SentMessage<M> sent) {
    return Wrapper.kindOf(sent);
  }

  @Override
  public final boolean leads(NodeId node) {
    return member(node).leads();
  }

  @Override
  public final List<NodeId> nodes() {
    return ids;
  }

  @Override
  public final N node(int node) {
    return members.get(node);
  }

  /** Returns the first node that leads, see {@link Life#leads}. */
  @Override
  public OptionalInt leader() {
    return IntStream.range(0, ids.size()).filter(node -> members.get(node).leads()).findFirst();
  }

  @Override
  public final SimulatedNetwork<?> network() {
    return network;
  }

  @Override
  public final VirtualTime time() {
    return world.time();
  }

  @Override
  public final void struckBy(Fault fault) {
    world.coverage().count(fault);
  }

  /** Does nothing. Protocols that notice reset connections override it. */
  @Override
  public void hintUnreachable(int node, int peer) {}

  /** Does nothing. Protocols with leaders override it. */
  @Override
  public void transferLeadership(int node, int target) {}
}
