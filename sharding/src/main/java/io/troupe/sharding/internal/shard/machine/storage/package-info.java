/**
 * The keys of a shard in the node's database, the changes that wait to be written there, and their
 * digest.
 */
@NullMarked
package io.troupe.sharding.internal.shard.machine.storage;

import org.jspecify.annotations.NullMarked;
