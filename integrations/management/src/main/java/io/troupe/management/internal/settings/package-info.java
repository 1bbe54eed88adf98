/** Reads and checks the keys below {@code troupe.management}. */
@NullMarked
package io.troupe.management.internal.settings;

import org.jspecify.annotations.NullMarked;
