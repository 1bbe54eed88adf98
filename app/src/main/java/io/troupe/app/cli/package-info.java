/** The command {@code ./troupe}, and its commands that run a node or talk to one. */
@NullMarked
package io.troupe.app.cli;

import org.jspecify.annotations.NullMarked;
