/** Tries a release against a backup, without a cluster. */
@NullMarked
package io.troupe.sharding.internal.data.rehearsal.release;

import org.jspecify.annotations.NullMarked;
