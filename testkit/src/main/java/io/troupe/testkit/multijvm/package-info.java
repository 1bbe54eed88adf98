/**
 * Real processes for tests: JVMs that are killed, paused, stopped and started again, and a network
 * between them of which single directions can be cut, delayed and throttled.
 *
 * <p>Start at {@link io.troupe.testkit.multijvm.JvmGroup} for processes, and at {@link
 * io.troupe.testkit.multijvm.ProxiedNetwork} for what is between them. Both are closed by whoever
 * opened them, and work with any test framework or none; nothing here knows Troupe or Pekko.
 *
 * <p>It takes a POSIX system with {@code sh} and {@code kill}. The network takes a loopback address
 * for each node: Linux has them, and {@link
 * io.troupe.testkit.multijvm.ProxiedNetwork#whyUnavailable} says what another system lacks.
 */
@NullMarked
package io.troupe.testkit.multijvm;

import org.jspecify.annotations.NullMarked;
