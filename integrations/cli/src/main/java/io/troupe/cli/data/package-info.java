/** The commands that read, copy and erase what entities have stored. */
@NullMarked
package io.troupe.cli.data;

import org.jspecify.annotations.NullMarked;
