/** The plugins, put through the contracts of Pekko Persistence. */
@NullMarked
package io.troupe.sharding.plugin;

import org.jspecify.annotations.NullMarked;
