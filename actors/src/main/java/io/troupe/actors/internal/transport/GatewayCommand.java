package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Item;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.DeadLetterSuppression;

/**
 * The messages to a gateway from its own node; others send {@link Envelope} and {@link Hello}. They
 * are not logged as dead letters, as the gateway only stops with its node.
 */
public sealed interface GatewayCommand extends DeadLetterSuppression {
  /** Send an item to a node; losing it is allowed. */
  record Send(NodeId to, Item item) implements GatewayCommand {}

  /**
   * Ask nodes under which number they support this one. All who ask in one cycle share a question.
   *
   * @param onAnswers is called once if {@code enough} nodes answer, and must not block. It gets no
   *     answers if the nodes cannot be asked
   */
  record AskSupport(List<NodeId> nodes, int enough, Consumer<Map<NodeId, Long>> onAnswers)
      implements GatewayCommand {}

  /** Deliver what comes for {@code addressee} to {@code recipient} from now on. */
  record Register(Addressee addressee, Recipient recipient) implements GatewayCommand {}

  /** Deliver what comes for {@code addressee} to nobody from now on. */
  record Forget(Addressee addressee) implements GatewayCommand {}

  /** Check whether this node and others support each other. */
  record CheckSupport() implements GatewayCommand {}

  /** Greet the nodes that are unknown or silent. */
  record Seek() implements GatewayCommand {}

  /** A node may run at {@code address}, e.g. {@code pekko://demo@10.0.0.1:7355}. */
  record Found(String address) implements GatewayCommand {}

  /** The member at {@code address} was removed. Any other application may get that address. */
  record Removed(String address) implements GatewayCommand {}

  /**
   * A connection to the peer that had lasted was reset, and none could be made since: its process
   * may have died.
   */
  record ConnectionReset(NodeId peer, long incarnation) implements GatewayCommand {}
}
