/**
 * The parts that all benchmarks share: the command, its JVMs, the nodes, the loads and the tables.
 * Start reading at {@link io.troupe.bench.driver.Benchmark}.
 */
@NullMarked
package io.troupe.bench.driver;

import org.jspecify.annotations.NullMarked;
