/** The work of the plugins for Pekko Persistence: writing, recovering and querying. */
@NullMarked
package io.troupe.sharding.internal.node.plugins.journal;

import org.jspecify.annotations.NullMarked;
