/** Tries a release against a backup, without a cluster. */
@NullMarked
package io.troupe.sharding.internal.backup.rehearsal;

import org.jspecify.annotations.NullMarked;
