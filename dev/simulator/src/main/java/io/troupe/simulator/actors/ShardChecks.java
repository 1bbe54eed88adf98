package io.troupe.simulator.actors;

import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.DeliveryLevels;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.sharding.spi.StoreReading;
import io.troupe.simulator.actors.evidence.StoredEvents;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the nodes of a store: their commits, their shard tables and their states. */
final class ShardChecks {
  /**
   * The letters of the keys that each replica packs or purges at its own pace: see {@code
   * ShardKeys}.
   */
  private static final String OWN_KEYS = BlockKeys.KINDS + "fnxy";

  private static final int MAX_FRAMES_AT_REST = 100;

  private record Position(GroupId group, long index) {}

  private final StoreSimulation world;

  /** The end of the frame that begins at each index. A term has one leader (I1). */
  private final Map<Position, LogPosition> frames = new HashMap<>();

  private final Map<Position, Long> digests = new HashMap<>();
  private final Map<Long, ShardTable> tables = new HashMap<>();
  private int replicas = 3;

  ShardChecks(StoreSimulation world) {
    this.world = world;
  }

  void committed(NodeProcess at, GroupId group, List<Frame> committed) {
    committed.forEach(
        it -> agree("I28", at, frames, new Position(group, it.firstIndex()), it.last()));
    at.placement().ifPresent(now -> uses(at, now));
    for (Shard shard : at.shards().map(Shards::all).orElse(List.of())) {
      ReplicaLink.Status status = shard.link().status();
      if (shard.group().id().equals(group)) {
        agree(
            "I20",
            at,
            digests,
            new Position(group, status.checkpointIndex()),
            status.checkpointDigest());
      }
    }
  }

  private void uses(NodeProcess at, Placement now) {
    if (!tables.containsKey(now.table().epoch()) && now.replicas() != replicas) {
      world.count(
          now.replicas() > replicas ? StoreCase.REPLICAS_RAISED : StoreCase.REPLICAS_LOWERED);
      replicas = now.replicas();
    }
    agree("I29", at, tables, now.table().epoch(), now.table());
    world.evidence().arrivals().used(now.table());
  }

  /** I20 without the store's own digest: disks that have applied the same log are equal. */
  void audit() {
    world.awaitNone(
        "no scan finds the damage on",
        () ->
            world.nodes().stream()
                .filter(it -> world.node(it).stateDisk().damage().isAltered())
                .toList());
    int before = frames.size();
    new StoredRows(world).flush();
    if (frames.size() - before > MAX_FRAMES_AT_REST) {
      world.fail(
          "L3", "a store at rest commits " + (frames.size() - before) + " frames in a second");
    }
    Map<String, Map<Character, Integer>> states = new HashMap<>();
    Map<String, Integer> events = new HashMap<>();
    for (NodeProcess at : world.processes()) {
      SimulatedStates disk = world.node(at.node()).stateDisk();
      for (Shard shard : at.shards().map(Shards::all).orElse(List.of())) {
        long applied = disk.appliedIndex(shard.number());
        String place = "shard " + shard.number() + " at " + applied;
        Map<Character, Integer> hashes = new TreeMap<>();
        for (byte[] key : disk.entries().keySet()) {
          byte[] value = Objects.requireNonNull(disk.entries().get(key));
          for (PackedEvent event : StoredEvents.in(shard.number(), key, value)) {
            // An event is the same on all disks that still have it.
            agree(
                "I20",
                at,
                events,
                event.offset() + " of " + place,
                event.encodedRecord().hashCode());
          }
          char letter = ShardKeys.kindOf(key);
          if (ShardKeys.hasPrefix(key, new ShardKeys(shard.number()).all())
              && OWN_KEYS.indexOf(letter) < 0) {
            hashes.merge(
                letter,
                Arrays.hashCode(key)
                    ^ Arrays.hashCode(letter == 's' ? withoutAddresses(value) : value),
                Integer::sum);
          }
        }
        if (applied > 0) {
          world.countIf(states.containsKey(place), StoreCase.DISKS_COMPARED);
          agree("I20", at, states, place, hashes);
        }
      }
    }
  }

  private static byte[] withoutAddresses(byte[] stream) {
    return Overlay.parse(ByteBuffer.wrap(stream), StreamRecord.parser()).toBuilder()
        .clearAddresses()
        .clearBeginsAfter()
        .build()
        .toByteArray();
  }

  /** At rest, each node knows all leaders, and its metrics show nothing that waits. */
  void auditMetrics() {
    for (NodeProcess at : world.processes()) {
      StoreMetrics metrics = StoreMetrics.get(at.system());
      world.insist(
          metrics::findLeaders,
          () -> isAtRest(metrics.read(), at),
          () -> at.node() + " still shows " + metrics.read());
      world.expect("L16", "the status", world.get(at.admin().status()).unreachable(), Set.of());
    }
  }

  private static boolean isAtRest(StoreReading now, NodeProcess at) {
    DeliveryLevels waiting = now.deliveries();
    return now.leaders().size() == at.shards().orElseThrow().all().size()
        && now.heldMessages().values().stream().allMatch(it -> it == 0)
        && waiting.sends() + waiting.timers() + waiting.failing() == 0
        && waiting.oldestDueAge().isZero()
        && waiting.calls().values().stream().allMatch(DeliveryLevels.Calls.NONE::equals);
  }

  private <K, V> void agree(String invariant, NodeProcess at, Map<K, V> known, K place, V value) {
    V first = known.putIfAbsent(place, value);
    if (first != null && !first.equals(value)) {
      world.fail(
          invariant,
          "%s has %s for %s, and another node %s".formatted(at.node(), value, place, first));
    }
  }

  /** Another cluster takes the place of this one. */
  void forget() {
    Stream.of(frames, digests, tables).forEach(Map::clear);
    replicas = 3;
  }
}
