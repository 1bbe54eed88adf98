/**
 * Requests to a group (internal): the handle that admits them, their replies, and forwarding them
 * to the leader. Start at {@link io.troupe.actors.internal.group.client.GroupHandle}.
 */
@NullMarked
package io.troupe.actors.internal.group.client;

import org.jspecify.annotations.NullMarked;
