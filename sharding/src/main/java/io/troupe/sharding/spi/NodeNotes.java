package io.troupe.sharding.spi;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.sharding.internal.node.StoreNode;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Short texts between the nodes of a store, for monitoring. A note must fit Artery's frames, may be
 * lost, and may overtake an earlier one. Thread-safe.
 */
public final class NodeNotes {
  private final Notes notes;

  /** Creates the notes of a node, and starts its store if need be. */
  public NodeNotes(ActorSystem<?> system) {
    this.notes = StoreNode.get(system).health().notes();
  }

  /**
   * Sets the only listener of a topic on this node. A note without a listener is dropped.
   *
   * @param listener gets the sender and the text, on any thread, and must not block
   */
  public void listen(String topic, BiConsumer<NodeId, String> listener) {
    notes.listen(topic, listener);
  }

  /**
   * Sends a note, also to this node. Returns false, and sends nothing to another node, if that node
   * is unreachable.
   */
  public boolean send(NodeId node, String topic, String text) {
    return notes.send(node, topic, text);
  }
}
