/** The routes below {@code /troupe}, and the table that finds them. */
@NullMarked
package io.troupe.management.internal.routes;

import org.jspecify.annotations.NullMarked;
