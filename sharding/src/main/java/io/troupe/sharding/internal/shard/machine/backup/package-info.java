/**
 * A shard's part in backups: it freezes its state for a cut, gives that state out in pages, and
 * loads the records of a restore.
 */
@NullMarked
package io.troupe.sharding.internal.shard.machine.backup;

import org.jspecify.annotations.NullMarked;
