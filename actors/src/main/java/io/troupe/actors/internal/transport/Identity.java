package io.troupe.actors.internal.transport;

import io.troupe.protocols.NodeId;
import java.util.UUID;

/**
 * The node that a gateway speaks for.
 *
 * @param cluster the name of its ActorSystem; nodes with another name are ignored
 * @param directory the id of its data directory
 * @param isGuest whether it holds no replicas
 * @param incarnation larger than at any earlier start of the node
 */
public record Identity(
    String cluster, NodeId node, UUID directory, boolean isGuest, long incarnation) {}
