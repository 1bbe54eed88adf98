/**
 * Accounts and transfers between them: {@link io.troupe.app.bank.Account} is a plain event-sourced
 * entity with durable sends and timers, and {@link io.troupe.app.bank.Bank} is how the rest of the
 * node asks one, with keys.
 */
@NullMarked
package io.troupe.app.bank;

import org.jspecify.annotations.NullMarked;
