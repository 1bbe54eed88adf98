/**
 * The traffic between nodes (internal). {@link io.troupe.actors.internal.transport.GatewayActor}
 * knows where the other nodes are, and gives each item that arrives to its {@link
 * io.troupe.actors.internal.transport.Recipient}. It knows no protocol.
 */
@NullMarked
package io.troupe.actors.internal.transport;

import org.jspecify.annotations.NullMarked;
