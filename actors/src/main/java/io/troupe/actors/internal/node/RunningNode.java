package io.troupe.actors.internal.node;

import io.troupe.actors.internal.group.replica.ReplicaIncarnations;
import io.troupe.actors.internal.transport.Duplicates;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.transport.history.StaleDiskDetector;
import io.troupe.actors.spi.Compatibility;
import io.troupe.persistence.DataDirectory;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTable;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A node that was started, with what it has opened.
 *
 * @param isGuest whether it keeps nothing that others rely on
 */
record RunningNode(
    NodeId self,
    boolean isGuest,
    DataDirectory directory,
    BeginPermit beginPermit,
    NodeJournal journal,
    ActorRef<NodeCommand> actor,
    PaxosStart paxos,
    SupportTable support,
    Compatibility compatibility,
    Optional<DirectPort> direct,
    StaleDiskDetector staleDisks,
    Duplicates duplicates,
    ReplicaIncarnations incarnations) {}
