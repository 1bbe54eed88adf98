/** Tests the outbox messages and timers of an entity without a store, and without waiting. */
@NullMarked
package io.troupe.sharding.testkit;

import org.jspecify.annotations.NullMarked;
