package io.troupe.sharding.internal.shard.machine.rows;

import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.RowCommands.TIME;
import static io.troupe.sharding.internal.shard.machine.RowCommands.cancel;
import static io.troupe.sharding.internal.shard.machine.RowCommands.delivered;
import static io.troupe.sharding.internal.shard.machine.RowCommands.deliveriesOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.drop;
import static io.troupe.sharding.internal.shard.machine.RowCommands.due;
import static io.troupe.sharding.internal.shard.machine.RowCommands.failed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.given;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.received;
import static io.troupe.sharding.internal.shard.machine.RowCommands.rows;
import static io.troupe.sharding.internal.shard.machine.RowCommands.send;
import static io.troupe.sharding.internal.shard.machine.RowCommands.timer;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.FrozenState;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.ExpiringReceipts;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random commands about rows. One replica is asked all the time, and its indexes must agree with
 * its rows. The other is never asked, has hardly any memory, restarts and gets transfers, and must
 * answer and store the same.
 */
class RandomRowsTest {
  private static final List<String> IDS = List.of("a|1", "a|2", "b|1");

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final OneShard asked;
  private final OneShard other;
  private List<Delivery> waiting = List.of();
  private long requests;

  /** The cut that holds the writes; 0 for none. */
  private long cut;

  RandomRowsTest(@TempDir Path first, @TempDir Path second) throws IOException {
    asked = new OneShard(first, 7);
    other = new OneShard(second, 7, 64);
  }

  @AfterEach
  void close() {
    asked.close();
    other.close();
  }

  @Test
  void replicas_agree_whatever_they_have_in_memory() throws IOException {
    System.out.println("RandomRowsTest: -Dseed=" + seed);
    for (int round = 0; round < 150; round++) {
      List<Command> commands = Stream.generate(this::next).limit(1 + random.nextInt(12)).toList();
      List<Reply> replies = asked.applyAll(commands);
      for (int i = 0; i < commands.size(); i++) {
        assertThat(other.apply(commands.get(i))).as("seed %d", seed).isEqualTo(replies.get(i));
      }
      if (round % 50 == 49) {
        try (FrozenState frozen = asked.machine().freeze();
            InputStream state = frozen.newStream()) {
          assertThat(other.content()).as("seed %d", seed).isEqualTo(asked.content());
          other.machine().restore(state);
        }
      } else if (random.nextInt(10) == 0) {
        other.restartMachine();
      }
      checkIndexes();
    }

    asked.apply(numbered(Commands.cutStep(CutStep.Kind.END, cut)));
    for (String id : IDS) {
      Reply reply;
      do {
        reply = asked.apply(numbered(Commands.erase(id)));
      } while (reply.getDone().getHasMoreRows());
    }
    assertThat(asked.content().keySet())
        .as("seed %d", seed)
        .noneMatch(key -> "DNPRWX".indexOf(key.get(0)) >= 0);
  }

  private Command numbered(Command command) {
    requests++;
    return request(1, requests, requests, command);
  }

  private Command next() {
    if (cut != 0) {
      Command end = Commands.cutStep(CutStep.Kind.END, cut);
      cut = 0;
      return numbered(end);
    }
    String id = IDS.get(random.nextInt(IDS.size()));
    int kind = random.nextInt(100);
    if (waiting.isEmpty() || kind < 30) {
      return numbered(writeRows(id, someRows()));
    }
    Delivery some = waiting.get(random.nextInt(waiting.size()));
    DeliveryId which = some.getId();
    Command command;
    if (kind < 50) {
      command = delivered(due(asked, TIME + 50).stream().limit(20).toList());
    } else if (kind < 70) {
      command = failed(which, TIME + random.nextInt(100), "why");
    } else if (kind < 75) {
      command = drop(which);
    } else if (kind < 76) {
      command = random.nextBoolean() ? Commands.erase(id) : Commands.claim(id, requests, 1);
    } else if (kind < 80) {
      command = random.nextBoolean() ? expiry() : Commands.claim(id, requests, 1);
    } else if (kind < 82) {
      cut = requests;
      command = Commands.cutStep(CutStep.Kind.HOLD, cut);
    } else if (which.hasTimer()) {
      command = writeRows(which.getPersistenceId(), someRows().setKey(keyOf(which)));
    } else {
      command = writeRows(id, received(which, OneShard.SHARDS, requests, random.nextInt(9_000)));
    }
    return numbered(command);
  }

  private Command expiry() {
    ReadExpiring.Builder query =
        ReadExpiring.newBuilder().setNow(random.nextInt(12_000)).setUpToOffset(Long.MAX_VALUE);
    ExpiringReceipts found =
        asked.machine().query(Query.newBuilder().setExpiring(query).build()).getExpiring();
    ExpireReceipts.Builder command =
        ExpireReceipts.newBuilder()
            .addAllBatches(found.getBatchesList())
            .setUpToOffset(Long.MAX_VALUE);
    found.getSendsList().stream()
        .filter(sends -> random.nextBoolean())
        .forEach(
            sends -> command.addAnswersBuilder().setShard(sends.getShard()).setPassed(requests));
    return Command.newBuilder().setExpireReceipts(command).build();
  }

  private Rows.Builder someRows() {
    Rows.Builder rows =
        random.nextBoolean()
            ? rows()
            : keyed(given("k" + random.nextInt(50)), random.nextInt(9_000));
    rows.setTime(TIME + random.nextInt(100));
    for (int i = random.nextInt(4); i > 0; i--) {
      rows.addSends(send("to " + random.nextInt(4), "x".repeat(random.nextInt(700))));
    }
    for (int i = random.nextInt(12); i > 0; i--) {
      String name = "t" + random.nextInt(300);
      rows.addTimers(
          random.nextInt(4) == 0 ? cancel(name) : timer(name, TIME + random.nextInt(100)));
    }
    return rows;
  }

  private void checkIndexes() {
    waiting = IDS.stream().flatMap(id -> deliveriesOf(asked, id).stream()).toList();
    Set<List<String>> pairs = new HashSet<>();
    List<Delivery> indexed = new ArrayList<>();
    for (Delivery each : waiting) {
      DeliveryId id = each.getId();
      if (id.hasTimer() || pairs.add(List.of(id.getPersistenceId(), id.getReceiver()))) {
        indexed.add(each);
      }
    }
    long now = TIME + random.nextInt(110);
    List<Delivery> found = due(asked, now);
    assertThat(new HashSet<>(found))
        .as("seed %d", seed)
        .isEqualTo(
            indexed.stream().filter(it -> timeOf(it, now) <= now).collect(Collectors.toSet()));
    for (DueOrder index : List.of(DueOrder.UNTRIED, DueOrder.TIMED)) {
      assertThat(due(asked, index, now).getDeliveriesList().stream().map(it -> timeOf(it, now)))
          .as("seed %d", seed)
          .isSorted();
    }
    long timers = waiting.stream().filter(it -> it.getId().hasTimer()).count();
    WaitingDeliveries published = asked.link().deliveries();
    assertThat(List.of(published.sends(), published.timers(), published.failing()))
        .as("seed %d", seed)
        .containsExactly(
            waiting.size() - timers,
            timers,
            waiting.stream().filter(it -> it.getFailures() > 0).count());
    assertThat(other.link().deliveries()).as("seed %d", seed).isEqualTo(published);
    assertThat(other.link().receipts()).as("seed %d", seed).isEqualTo(asked.link().receipts());
  }

  private static long timeOf(Delivery delivery, long now) {
    if (delivery.getId().hasTimer()) {
      return Math.max(delivery.getDue(), delivery.getNextAttempt());
    }
    return delivery.getFailures() > 0
        ? delivery.getNextAttempt()
        : Math.min(now, delivery.getDue());
  }
}
