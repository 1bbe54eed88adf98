package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.pekko.ArteryStreams;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.transport.history.StaleDiskDetector;
import io.troupe.actors.spi.PeerFilter;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTable;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The parts that a gateway works with.
 *
 * @param surroundings the clock, and the links to other nodes through Artery
 * @param direct the port for direct connections, which are preferred to Artery
 * @param bulk takes large chunks to other nodes
 * @param peerFile remembers the direct ports of other nodes, if this node has such a port
 * @param artery the streams of Artery, if they can be probed and replaced
 * @param support between this node and others
 * @param met the other nodes; the gateway writes it, others read it
 * @param level this node's compatibility level
 * @param filter turns other nodes away
 * @param staleDisks notices old copies of disks
 * @param duplicates the processes with the id of another node; the gateway writes it
 * @param onDuplicate gets the address of the node that holds this node's id, once
 */
public record GatewaySetup(
    Identity identity,
    GatewaySettings settings,
    Surroundings surroundings,
    Optional<DirectPort> direct,
    BulkRoad bulk,
    Optional<PeerFile> peerFile,
    Optional<ArteryStreams> artery,
    SupportTable support,
    Map<NodeId, MetNode> met,
    NodeLevel level,
    PeerFilter filter,
    StaleDiskDetector staleDisks,
    Duplicates duplicates,
    Consumer<String> onDuplicate) {
  /** Returns this node's id. */
  public NodeId self() {
    return identity.node();
  }

  /** Returns this node's address, as other nodes reach it. */
  String address() {
    return surroundings.address().toString();
  }
}
