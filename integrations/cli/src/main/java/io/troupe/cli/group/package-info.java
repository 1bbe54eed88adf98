/** The commands that show and change the members of groups. */
@NullMarked
package io.troupe.cli.group;

import org.jspecify.annotations.NullMarked;
