/** Replaces a database's plugins with Troupe's, and moves their data in and back. */
@NullMarked
package io.troupe.sharding.internal.migration;

import org.jspecify.annotations.NullMarked;
