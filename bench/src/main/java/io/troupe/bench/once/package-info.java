/** Measures asks with a key, durable sends and durable timers. */
@NullMarked
package io.troupe.bench.once;

import org.jspecify.annotations.NullMarked;
