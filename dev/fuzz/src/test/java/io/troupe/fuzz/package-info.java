/** Feeds Troupe's decoders with bytes that a fuzzer makes up. */
@NullMarked
package io.troupe.fuzz;

import org.jspecify.annotations.NullMarked;
