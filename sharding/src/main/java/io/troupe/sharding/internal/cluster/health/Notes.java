package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Note;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** Carries the notes of {@link io.troupe.sharding.spi.NodeNotes}. Thread-safe. */
public final class Notes {
  private final ReplicaHost host;
  private final BiConsumer<NodeId, HealthMessage> transport;
  private final Map<String, BiConsumer<NodeId, String>> listeners = new ConcurrentHashMap<>();

  Notes(ReplicaHost host, BiConsumer<NodeId, HealthMessage> transport) {
    this.host = host;
    this.transport = transport;
  }

  public void listen(String topic, BiConsumer<NodeId, String> listener) {
    listeners.put(topic, listener);
  }

  /** Returns whether the note was sent. */
  public boolean send(NodeId node, String topic, String text) {
    NodeId self = host.self().orElseThrow();
    boolean canSend = node.equals(self) || host.isReachable(node);
    if (canSend) {
      transport.accept(node, new Note(self, topic, text));
    }
    return canSend;
  }

  void receive(Note note) {
    BiConsumer<NodeId, String> listener = listeners.get(note.topic());
    if (listener != null) {
      listener.accept(note.sender(), note.text());
    }
  }
}
