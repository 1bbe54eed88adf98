/**
 * Tests that data of every release opens whole, and that nodes can be upgraded one by one. The
 * programs that store the data run on the jars of the releases, so they use only what those offer.
 */
@NullMarked
package io.troupe.compatibility.data;

import org.jspecify.annotations.NullMarked;
