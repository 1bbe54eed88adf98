package io.troupe.simulator.paxos;

import io.troupe.simulator.group.Life;
import io.troupe.simulator.group.SimulatedNode;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A life of a node that runs Paxos roles. Several roles write to one journal, and each hears of its
 * own writes.
 */
abstract class PaxosLife<E, M> implements Life<M> {
  private final SimulatedNode<?, E, M> node;
  private final TreeMap<Long, Runnable> unconfirmed = new TreeMap<>();
  private long lastWrite;
  private boolean alive = true;

  PaxosLife(SimulatedNode<?, E, M> node) {
    this.node = node;
  }

  /** Gives {@code input} to {@code role} and carries its outputs out, unless the node dies. */
  final <I, O> void step(SimulatedRole<I, O> role, I input, Consumer<O> carryOut) {
    if (!alive) {
      return;
    }
    for (O output : role.on(input, node.nowNanos())) {
      if (!alive) {
        return; // The node died of the output before.
      }
      carryOut.accept(output);
    }
  }

  /** Writes {@code events}, and runs {@code confirm} when they are durable. */
  final void write(List<E> events, Runnable confirm) {
    node.trace("write", events);
    unconfirmed.put(++lastWrite, confirm);
    node.write(lastWrite, events);
  }

  @Override
  public final void persisted(long write) {
    List<Runnable> confirmed = List.copyOf(unconfirmed.headMap(write, true).values());
    unconfirmed.headMap(write, true).clear();
    confirmed.forEach(Runnable::run);
  }

  @Override
  public final void died() {
    alive = false;
  }
}
