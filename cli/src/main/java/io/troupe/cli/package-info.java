/** The operator's command, which talks to the management port of any application. */
@NullMarked
package io.troupe.cli;

import org.jspecify.annotations.NullMarked;
