/** The commands {@code ./troupe journal}, which work on a journal's files. */
@NullMarked
package io.troupe.app.journal;

import org.jspecify.annotations.NullMarked;
