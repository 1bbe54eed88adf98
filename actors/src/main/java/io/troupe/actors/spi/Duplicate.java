package io.troupe.actors.spi;

import io.troupe.protocols.NodeId;

/**
 * A process that has the id of another node, and takes no part in any group.
 *
 * @param address of the process, as Pekko writes it
 * @param holderAddress of the node that holds the id
 */
public record Duplicate(NodeId node, String address, String holderAddress) {}
