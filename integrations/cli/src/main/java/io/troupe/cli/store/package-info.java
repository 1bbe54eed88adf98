/** The commands that show and change where the shards are. */
@NullMarked
package io.troupe.cli.store;

import org.jspecify.annotations.NullMarked;
