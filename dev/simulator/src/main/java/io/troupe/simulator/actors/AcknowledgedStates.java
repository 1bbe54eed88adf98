package io.troupe.simulator.actors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.shard.client.Shards;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Writes new durable states to one shard from any node, and reads those that were acknowledged. A
 * read may fail, but must not miss one (I32).
 */
final class AcknowledgedStates {
  private static final long BETWEEN_STEPS_NANOS = Duration.ofMillis(400).toNanos();
  private static final String VALUE = "v".repeat(1_000);

  private final RepairSimulation world;
  private final int shard;
  private final RandomGenerator random;
  private final List<String> acknowledged = new ArrayList<>();

  /** The processes that wait for an answer. */
  private final Set<NodeProcess> busy = new HashSet<>();

  /** The ids that were read since {@link #beginProof}. */
  private final Set<String> proven = new HashSet<>();

  private int acknowledgedBeforeProof;
  private boolean isProving;
  private long lastId;

  AcknowledgedStates(RepairSimulation world, int shard, RandomGenerator random) {
    this.world = world;
    this.shard = shard;
    this.random = random;
  }

  /** Takes a step now, and then again and again. */
  void keepBusy() {
    List<NodeProcess> idle = world.processes().stream().filter(it -> !busy.contains(it)).toList();
    if (!idle.isEmpty()) {
      NodeProcess process = idle.get(random.nextInt(idle.size()));
      process.shards().ifPresent(shards -> step(process, shards));
    }
    world.after(random.nextLong(2 * BETWEEN_STEPS_NANOS), this::keepBusy);
  }

  private void step(NodeProcess process, Shards shards) {
    busy.add(process);
    List<String> unproven = isProving ? unproven() : List.of();
    CompletionStage<?> done;
    if (!unproven.isEmpty()) {
      unproven.stream().skip(1).limit(20).forEach(id -> read(process, id));
      done = read(process, unproven.get(0));
    } else if (!acknowledged.isEmpty() && random.nextInt(4) == 0) {
      done = read(process, acknowledged.get(random.nextInt(acknowledged.size())));
    } else {
      done = write(process, shards);
    }
    done.whenComplete((result, failure) -> busy.remove(process));
  }

  private CompletionStage<?> write(NodeProcess process, Shards shards) {
    String id =
        Stream.generate(() -> "id-" + ++lastId)
            .filter(next -> shards.numberOf(next) == shard)
            .findFirst()
            .orElseThrow();
    return StateWriter.storeAt(process)
        .upsertObject(id, 1, VALUE, "")
        .thenRun(() -> {
          if (!process.isOver()) {
            acknowledged.add(id);
          }
        });
  }

  private CompletionStage<?> read(NodeProcess process, String id) {
    return StateWriter.storeAt(process)
        .getObject(id)
        .thenAccept(found -> {
          if (found.value().equals(Optional.of(VALUE))) {
            proven.add(id);
          } else if (!process.isOver() && acknowledged.contains(id)) {
            world.fail("I32", process.node() + " misses " + id + " of shard " + shard);
          }
        });
  }

  /** A recovery may give up what one of these nodes lacks. */
  void keepOnlyThoseOf(List<ActorNode<NodeId>> survivors) {
    if (acknowledged.removeIf(
        id -> survivors.stream().anyMatch(node -> !node.states().containsKey(keyOf(id))))) {
      world.count(RepairCase.WRITES_GIVEN_UP);
    }
  }

  private byte[] keyOf(String id) {
    byte[] text = id.getBytes(UTF_8);
    return ByteBuffer.allocate(Integer.BYTES + 1 + text.length)
        .putInt(shard)
        .put((byte) 'd')
        .put(text)
        .array();
  }

  /** Reads all that was acknowledged by now, and then writes again. */
  void beginProof() {
    isProving = true;
    proven.clear();
    acknowledgedBeforeProof = acknowledged.size();
  }

  private List<String> unproven() {
    return acknowledged.stream()
        .limit(acknowledgedBeforeProof)
        .filter(id -> !proven.contains(id))
        .toList();
  }

  /** Returns whether the shard has given all that it had to, and has taken a write. */
  boolean isProven() {
    return unproven().isEmpty() && acknowledged.size() > acknowledgedBeforeProof;
  }
}
