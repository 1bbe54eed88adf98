/** The parts that all commands share: text and progress on a terminal, failures, and exit codes. */
@NullMarked
package io.troupe.cli.console;

import org.jspecify.annotations.NullMarked;
