/**
 * Checks that this build still has what the users' pages of the latest release show: Java types and
 * their members, commands and flags, HTTP routes, the codes of findings, and configuration keys.
 *
 * <p>{@code RecordReleaseTest} writes that into {@code src/test/resources/documented.txt}, and
 * {@code DocumentedInterfaceTest} compares the file with this build.
 */
@NullMarked
package io.troupe.compatibility.documented;

import org.jspecify.annotations.NullMarked;
