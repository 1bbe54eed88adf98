/** The parts that all commands share: text and progress on a terminal, failures, and exit codes. */
@NullMarked
package io.troupe.app.console;

import org.jspecify.annotations.NullMarked;
