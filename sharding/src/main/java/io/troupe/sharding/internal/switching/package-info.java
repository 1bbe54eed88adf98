/** Has Pekko's own entry points for sharding, daemon processes and singletons lead to Troupe. */
@NullMarked
package io.troupe.sharding.internal.switching;

import org.jspecify.annotations.NullMarked;
