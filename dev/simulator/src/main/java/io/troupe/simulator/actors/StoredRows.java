package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.actors.Outages.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Follows the receipts, sends, timers and calls of all shards to their end. */
record StoredRows(StoreSimulation world) {
  /** As in store.conf. It outlasts the longest outage. */
  static final Duration KEY_RETENTION = Duration.ofMinutes(20);

  /** Longer than a command stays in a stash, and than the timers of a {@link CallWorkload}. */
  private static final Duration SOON = Duration.ofSeconds(4);

  /** The letters of the keys of receipts, sends, timers and their indexes: see {@code RowKeys}. */
  private static final Set<Character> LETTERS_OF_ROWS = Set.of('R', 'X', 'W', 'N', 'P', 'D');

  /** L2: lets all that is due take effect, with all that it causes. */
  void awaitDue() {
    long before = -1;
    for (int round = 0; before != world.ledgers().commands(); round++) {
      if (round == 50) {
        throw new InvariantViolation("L2", "the entities do not come to rest");
      }
      before = world.ledgers().commands();
      world.awaitNone("rows wait:", this::due);
      world.pass(SOON);
    }
  }

  private List<WaitingDeliveries> due() {
    long soon = world.timeOfDayMillis(world.nodes().get(0)) + SOON.toMillis();
    return world
        .replicas()
        .map(Shard::link)
        .filter(it ->
            it.calls().getWaiting() + it.deliveries().sends() > 0
                || it.deliveries().oldestDue() <= soon)
        .map(ReplicaLink::deliveries)
        .toList();
  }

  /** Lets the later timers take effect too. */
  void drain() {
    awaitDue();
    for (int leaps = 0;
        world.replicas().anyMatch(it -> it.link().deliveries().timers() > 0);
        leaps++) {
      if (leaps == 10) {
        throw new InvariantViolation("L2", "a timer is never due");
      }
      world.leap(TransferClients.LONGEST_OFFER);
      awaitDue();
    }
  }

  void countLongWaits(Outage outage) {
    if (world.has(Ingredient.FAN_IN)) {
      world.count(TransferCase.STASHED_FOR_TEN_MINUTES);
      return;
    }
    for (Shard shard : world.replicas().filter(it -> it.link().deliveries().sends() > 0).toList()) {
      world.count(
          outage.faults().contains(new StoreFault.ShardSilenced(shard.number()))
              ? TransferCase.SENDERS_SHARD_AWAY_FOR_TEN_MINUTES
              : TransferCase.SEND_WAITED_TEN_MINUTES);
    }
  }

  /** L11. */
  void requireExpiry() {
    boolean hadRows = receipts() > 0 && !rowsOnDisks().isEmpty();
    world.leap(TransferClients.LONGEST_OFFER);
    world.passMinutes(KEY_RETENTION.toMinutes() + 5);
    long receipts = receipts();
    for (int round = 0; round < 10 && !rowsOnDisks().isEmpty(); round++) {
      flush();
    }
    if (receipts > 0 || !rowsOnDisks().isEmpty()) {
      throw new InvariantViolation(
          "L11",
          "after a quiet time, replicas count %d receipts, and disks have %s"
              .formatted(receipts, rowsOnDisks()));
    } else if (hadRows) {
      world.count(TransferCase.ROWS_EXPIRED);
    }
  }

  /** A replica keeps its last changes in memory until a query needs one of them. */
  void flush() {
    for (int i = 0; i < 10; i++) {
      StateWriter.storeAt(world.anyProcess(world.random()))
          .upsertObject("flush-" + world.nextId(), 1, "", "flush");
    }
    world.pass(Duration.ofSeconds(1));
    var tagged = ReadByOffset.newBuilder().setOfStates(true).setTag("flush").setTo(Long.MAX_VALUE);
    world.replicas().forEach(it -> it.readHere(Query.newBuilder().setByOffset(tagged).build()));
    world.pass(Duration.ofMillis(100));
  }

  private long receipts() {
    return world.replicas().mapToLong(shard -> shard.link().receipts().count()).sum();
  }

  private Set<String> rowsOnDisks() {
    Set<String> found = new TreeSet<>();
    for (ActorNode<NodeId> node : world.all()) {
      for (byte[] key : node.states().keySet()) {
        char letter = (char) key[Integer.BYTES];
        if (LETTERS_OF_ROWS.contains(letter)) {
          found.add(letter + " of shard " + SimulatedDamage.shardOf(key) + " on " + node.id());
        }
      }
    }
    return found;
  }
}
