/**
 * Clients read and write entities while their nodes are killed, paused and cut off; what they saw
 * must be linearizable. Start at {@link io.troupe.sharding.history.EntityHistoryTest}.
 */
@NullMarked
package io.troupe.sharding.history;

import org.jspecify.annotations.NullMarked;
