/** Asks all nodes for {@code troupe doctor}, its metric and the dashboard. */
@NullMarked
package io.troupe.management.internal.doctor;

import org.jspecify.annotations.NullMarked;
