/**
 * Entities where their events are. A {@link io.troupe.sharding.internal.entity.RegionActor} on each
 * node takes the messages for one type of entity and passes them to the node that leads the
 * entity's shard. There a {@link io.troupe.sharding.internal.entity.hosting.HostActor} runs the
 * entities of one shard, as long as this node leads it.
 */
@NullMarked
package io.troupe.sharding.internal.entity;

import org.jspecify.annotations.NullMarked;
