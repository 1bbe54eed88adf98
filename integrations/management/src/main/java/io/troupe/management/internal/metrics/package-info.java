/** Makes Micrometer's meters of what a node's store reports. */
@NullMarked
package io.troupe.management.internal.metrics;

import org.jspecify.annotations.NullMarked;
