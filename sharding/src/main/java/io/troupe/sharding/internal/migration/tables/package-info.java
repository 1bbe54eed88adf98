/** Reads and writes the tables of the plugins for JDBC and R2DBC by SQL, with the stored bytes. */
@NullMarked
package io.troupe.sharding.internal.migration.tables;

import org.jspecify.annotations.NullMarked;
