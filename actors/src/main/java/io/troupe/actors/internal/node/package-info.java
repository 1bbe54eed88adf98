/**
 * Troupe in one ActorSystem (internal): its settings, its data directory, and {@link
 * io.troupe.actors.internal.node.NodeActor}, which is {@code /system/troupe}. Below it run one
 * {@link io.troupe.actors.internal.transport.GatewayActor} and one {@link
 * io.troupe.actors.internal.common.SupervisorActor}, whose children are the replicas and the roles
 * of synods and registers.
 */
@NullMarked
package io.troupe.actors.internal.node;

import org.jspecify.annotations.NullMarked;
