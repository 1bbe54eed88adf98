/**
 * The entry point of {@code bench/run}. The package {@code driver} has the parts that all
 * benchmarks share; each other package has the benchmarks of one subject.
 */
@NullMarked
package io.troupe.bench;

import org.jspecify.annotations.NullMarked;
