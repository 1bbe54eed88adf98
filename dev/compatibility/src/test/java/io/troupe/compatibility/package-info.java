/** Tests that programs written against a release, and the data that it stored, still work. */
@NullMarked
package io.troupe.compatibility;

import org.jspecify.annotations.NullMarked;
