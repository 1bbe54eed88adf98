/**
 * Moves data into the store and out of it. This package replaces a database's plugins with
 * Troupe's; those below it export, import and copy.
 */
@NullMarked
package io.troupe.sharding.internal.migration;

import org.jspecify.annotations.NullMarked;
