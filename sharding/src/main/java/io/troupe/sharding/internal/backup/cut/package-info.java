/**
 * Takes cuts, and reads them. A cut is the state of all shards at one moment, from which a backup
 * or an export is made. The reasons why it is one moment are in {@code docs/internals/backups.md}.
 */
@NullMarked
package io.troupe.sharding.internal.backup.cut;

import org.jspecify.annotations.NullMarked;
