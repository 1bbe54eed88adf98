/**
 * Checks that all that a release offered to programs is still there: Java signatures, the
 * components of records, commands and flags, HTTP routes, the codes of findings, configuration
 * keys, and the switch.
 *
 * <p>Each release has a directory of {@link io.troupe.compatibility.gate.Listing}s under {@code
 * src/test/resources/offered}. {@code RecordReleaseTest} writes them, and {@code
 * ReleasedInterfaceTest} compares them with this build.
 */
@NullMarked
package io.troupe.compatibility.gate;

import org.jspecify.annotations.NullMarked;
