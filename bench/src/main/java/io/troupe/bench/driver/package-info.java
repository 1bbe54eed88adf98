/**
 * The parts that all benchmarks share: the command, its JVMs, the nodes, the closed loop and the
 * tables. Start reading at {@link io.troupe.bench.driver.Comparison}.
 */
@NullMarked
package io.troupe.bench.driver;

import org.jspecify.annotations.NullMarked;
