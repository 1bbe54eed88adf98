package io.troupe.actors.internal.paxos;

import io.troupe.protocols.paxos.PaxosRole;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A role whose rules are a pure class of {@link io.troupe.protocols.paxos}: gives it inputs and the
 * time, and carries out what comes of them.
 *
 * @param <I> the inputs
 * @param <O> the outputs
 */
public abstract class ProtocolRole<I, O> implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(ProtocolRole.class);

  protected final RoleContext context;
  protected final PaxosRole role;
  private final Class<I> inputs;
  private final Shell<?> shell;

  protected ProtocolRole(RoleContext context, PaxosRole role, Class<I> inputs, Shell<?> shell) {
    this.context = context;
    this.role = role;
    this.inputs = inputs;
    this.shell = shell;
  }

  /** Gives the protocol an input. */
  protected abstract List<O> on(I input, long nowNanos);

  /** Returns by when the next tick is due. */
  protected abstract long wakeAtNanos();

  /** Carries out what came of {@code input}, in this order. */
  protected abstract void carryOut(I input, List<O> outputs);

  protected final void step(I input) {
    carryOut(input, on(input, now()));
    wakeUp();
  }

  protected final long now() {
    return context.surroundings().nanoTime();
  }

  protected final void wakeUp() {
    shell.wakeAt(wakeAtNanos());
  }

  @Override
  public void receive(Object message) {
    if (inputs.isInstance(message)) {
      step(inputs.cast(message));
    } else {
      LOG.error("{}: the {} received an unexpected message: {}", context.id(), role, message);
    }
  }

  @Override
  public void end(String why) {}
}
