package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.StashedAsks;
import io.troupe.sharding.internal.base.pekko.CommandEffect;
import io.troupe.sharding.internal.base.pekko.SequenceNumbers;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers;
import io.troupe.sharding.internal.node.plugins.journal.WithRows;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows each command of an entity from its envelope to its write. Pekko applies events before it
 * writes them, so the reply and the effects are known in time. Belongs to the entity's actor.
 */
final class CommandWrapper implements WrappedHandlers.Wrapper {
  private final OnceHost host;
  private final String entityId;
  private final SequenceNumbers numbers;
  private final CommandTraces traces;
  private final StashedTimers stashedTimers;

  // Of the present command. Every message clears them.
  private @Nullable KeyedEnvelope envelope;
  private @Nullable CommandWrite write;
  private int eventsToApply;
  private boolean isAttached;

  CommandWrapper(
      OnceHost host,
      String entityId,
      CommandTraces traces,
      SequenceNumbers numbers,
      StashedTimers stashedTimers) {
    this.numbers = numbers;
    this.host = host;
    this.entityId = entityId;
    this.traces = traces;
    this.stashedTimers = stashedTimers;
  }

  @Override
  public Optional<Object> open(Object message) {
    traces.begin(message);
    envelope = null;
    write = null;
    eventsToApply = 0;
    isAttached = false;
    if (!(message instanceof KeyedEnvelope sealed)) {
      return Optional.of(message);
    }
    stashedTimers.remove(sealed);
    if (!sealed.take()) {
      return Optional.empty();
    }
    envelope = sealed;
    try {
      return Optional.of(sealed.open(host.type().codec()));
    } catch (Exception e) { // serializers throw checked exceptions, too
      sealed.fail("the command cannot be deserialized: " + e);
      return Optional.empty();
    }
  }

  @Override
  public boolean isPlain() {
    return envelope == null && !host.type().hasEffects();
  }

  @Override
  public void decided(@Nullable Object state, CommandEffect effect) {
    KeyedEnvelope keyed = envelope;
    if (effect.kind() == CommandEffect.Kind.PERSIST || effect.kind() == CommandEffect.Kind.DELETE) {
      write = new CommandWrite(host, entityId, keyed, effect, numbers);
      eventsToApply = Math.max(1, effect.persisted().size());
    } else if (keyed != null && effect.kind() == CommandEffect.Kind.STASH) {
      NodeRun run = host.type().plugins().run();
      if (!keyed.stash(stashedTimers)) {
        effect.leaveUnstashed();
      } else if (run.hasTestClock() && keyed.ticket.key().hasGiven()) {
        StashedAsks asks = run.stashedAsks();
        asks.add(keyed.ticket.key().getGiven(), keyed::isStashed);
      }
    } else if (keyed != null && effect.kind() == CommandEffect.Kind.UNHANDLED) {
      keyed.unhandled();
    } else if (keyed != null) {
      CommandWrite alone = new CommandWrite(host, entityId, keyed, effect, numbers);
      alone.finish(state);
      envelope = null;
      host.writeAlone(entityId, alone);
    }
  }

  @Override
  public void applied(@Nullable Object state, Object event) {
    if (write != null && eventsToApply > 0) {
      write.add(state, event);
      if (--eventsToApply == 0) {
        write.finish(state);
        releaseWrite();
      }
    }
  }

  /** An idle entity would else keep the sends, timers and calls of its last write in the heap. */
  private void releaseWrite() {
    if (isAttached && eventsToApply == 0) {
      write = null;
    }
  }

  private WithRows attach(@Nullable Object payload) {
    WithRows withRows = new WithRows(payload, Objects.requireNonNull(write));
    isAttached = true;
    releaseWrite();
    return withRows;
  }

  /**
   * The first event carries the rows, which are complete before Pekko sends the write. A write that
   * is known to have none goes as it is.
   */
  @Override
  public Object toPlugin(Object adapted) {
    if (write == null || isAttached || (eventsToApply == 0 && !write.hasRows())) {
      return adapted;
    }
    return attach(Objects.requireNonNull(adapted, "an adapter has returned null"));
  }

  @Override
  public Object deletion() {
    return attach(null);
  }

  @Override
  public void threw(Throwable thrown) {
    if (envelope != null) {
      envelope.threw(thrown);
    }
    eventsToApply = 0;
  }
}
