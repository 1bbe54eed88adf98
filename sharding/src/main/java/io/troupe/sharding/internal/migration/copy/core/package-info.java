/**
 * The steps of every copy: records are staged in temporary files, checked, and written in order.
 */
@NullMarked
package io.troupe.sharding.internal.migration.copy.core;

import org.jspecify.annotations.NullMarked;
