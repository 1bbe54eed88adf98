/** Code that snapshots need only beside nodes of compatibility level 7 (internal). */
@NullMarked
package io.troupe.actors.internal.group.snapshot.rolling;

import org.jspecify.annotations.NullMarked;
