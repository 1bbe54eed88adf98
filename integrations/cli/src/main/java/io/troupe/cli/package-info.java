/** The operator's command, which works against the management port of any application. */
@NullMarked
package io.troupe.cli;

import org.jspecify.annotations.NullMarked;
