package io.troupe.protocols.paxos.register;

/**
 * A client's change of a register (§2.2: "change functions"). It is a function of the state and of
 * nothing else. It is applied once for each attempt, and only one of the results can ever take
 * effect, so it must have no effect of its own (P33).
 */
public interface Change {
  /** Leaves the state as it is. The state before is what it has read. */
  Change READ = state -> state;

  /** Leaves nothing but a tombstone, which {@link RegisterInput.Collect} clears away. */
  Change DELETE = state -> RegisterState.EMPTY;

  /** Returns the state after the change. */
  RegisterState apply(RegisterState state);
}
