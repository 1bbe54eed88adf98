package io.troupe.simulator.actors;

import io.troupe.actors.Codec;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.group.Registers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The state machine of a simulated group: {@link Registers}, and all commands that were applied, so
 * that replicas can be compared. Replicas with equal states write different snapshots, as machines
 * with hash tables do.
 */
final class SwapMachine implements StateMachine<String, String, String> {
  private static final int REGISTERS = 4;

  private final NodeId node;
  private final AppliedOrder order;
  private final RandomGenerator random;
  private final List<Long> applied = new ArrayList<>();

  private SwapMachine(NodeId node, AppliedOrder order, RandomGenerator random) {
    this.node = node;
    this.order = order;
    this.random = random;
  }

  /** Returns the register into which {@code id} is swapped. */
  static int keyOf(long id) {
    return (int) (id % REGISTERS);
  }

  static ReplicatedGroup<String, String, String> group(
      String name, NodeId node, AppliedOrder order, RandomGenerator random) {
    return ReplicatedGroup.of(
        name, () -> new SwapMachine(node, order, random), Codec.utf8(), Codec.utf8(), Codec.utf8());
  }

  @Override
  public String apply(String command, long index) {
    long id = Long.parseLong(command);
    String before = query(String.valueOf(keyOf(id)));
    order.applied(node, applied.size(), id);
    applied.add(id);
    return before;
  }

  /** Returns what the register {@code key} holds, or for "all" how many commands were applied. */
  @Override
  public String query(String key) {
    if (key.equals("all")) {
      return String.valueOf(applied.size());
    }
    for (int i = applied.size() - 1; i >= 0; i--) {
      if (keyOf(applied.get(i)) == Integer.parseInt(key)) {
        return String.valueOf(applied.get(i));
      }
    }
    return "0";
  }

  /** Every number is written with another mask. */
  @Override
  public SnapshotWriter snapshot() {
    List<Long> frozen = List.copyOf(applied);
    long mask = random.nextLong();
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeLong(mask);
      data.writeInt(frozen.size());
      for (long id : frozen) {
        data.writeLong(id ^ mask);
      }
      data.flush();
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    DataInputStream data = new DataInputStream(snapshot);
    long mask = data.readLong();
    applied.clear();
    for (int left = data.readInt(); left > 0; left--) {
      applied.add(data.readLong() ^ mask);
    }
    order.restored(node, applied);
  }
}
