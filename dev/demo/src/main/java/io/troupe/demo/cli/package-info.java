/** The commands that this module adds to {@code ./troupe}, and their options. */
@NullMarked
package io.troupe.demo.cli;

import org.jspecify.annotations.NullMarked;
