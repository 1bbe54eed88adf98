/** Moves a test's clock from one due time to the next, whenever the store is at rest. */
@NullMarked
package io.troupe.sharding.internal.entity.testclock;

import org.jspecify.annotations.NullMarked;
