/**
 * One runnable node: accounts and a key-value store behind HTTP, and the command line around it. It
 * uses only the API of Troupe, as any application would.
 *
 * <p>Where to start reading: {@link io.troupe.app.bank.Account} is a replicated entity, {@link
 * io.troupe.app.kv.KeyValueMachine} a replicated state machine. {@code http} serves them, {@code
 * node} puts a process together, {@code cli} and {@code journal} have the commands of {@code
 * ./troupe}.
 */
@NullMarked
package io.troupe.app;

import org.jspecify.annotations.NullMarked;
