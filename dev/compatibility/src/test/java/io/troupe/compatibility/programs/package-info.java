/**
 * Runs programs that follow the manual of the latest release. Their sources are in {@code
 * src/test/programs}, each beside a text file with what it saw on that release.
 */
@NullMarked
package io.troupe.compatibility.programs;

import org.jspecify.annotations.NullMarked;
