/**
 * Takes data out of a shard. The application <em>deletes</em> events, and an operator
 * <em>erases</em> ids; no reader gets them from then on, once the projections have passed the
 * deleted events. Each replica then <em>purges</em> them from its database, in small steps.
 */
@NullMarked
package io.troupe.sharding.internal.shard.machine.purge;

import org.jspecify.annotations.NullMarked;
