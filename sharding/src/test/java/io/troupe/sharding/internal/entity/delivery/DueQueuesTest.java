package io.troupe.sharding.internal.entity.delivery;

import static io.troupe.sharding.internal.shard.machine.RowCommands.keyOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.rows;
import static io.troupe.sharding.internal.shard.machine.RowCommands.timer;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queues of timers follow a real shard, with room for only a few receivers. */
class DueQueuesTest {
  private static final int MAX_QUEUES = 8;

  private final OneShard shard;
  private final Set<ReceiverQueue> ready = new LinkedHashSet<>();
  private final Map<String, Queue<Long>> times = new HashMap<>();
  private long now = 1_000;
  private final DueQueues queues =
      new DueQueues(DueKind.TIMERS, MAX_QUEUES, () -> now * 1_000_000, this::onChange);
  private long requests;
  private long timers;

  DueQueuesTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
    shard.link().dueFeed().watch(() -> {});
  }

  @AfterEach
  void close() {
    shard.close();
  }

  @Test
  void a_backlog_stays_on_disk_and_hides_no_other_receiver() {
    IntStream.range(0, 5).forEach(i -> set("T|busy", 1_000, () -> 1));
    set("T|idle", 1, () -> 2);

    readAll();

    assertThat(ready).extracting(it -> it.name().receiver()).containsExactly("T|busy", "T|idle");
    assertThat(ready).allMatch(it -> it.size() <= 32);
  }

  @Test
  void more_failing_receivers_than_queues_hide_no_other_receiver() {
    IntStream.range(0, 100).forEach(i -> set("Broken|" + i, 2, () -> 1));
    set("T|sound", 1, () -> 2);

    for (readAll(); !ready.isEmpty(); readAll()) {
      ReceiverQueue queue = ready.iterator().next();
      if (queue.name().receiver().startsWith("Broken")) {
        queues.skip(queue, now + 1);
      } else {
        fire(queue);
      }
    }

    assertThat(times.get("T|sound")).isEmpty();
    fireAll();
  }

  @Test
  void reading_ends_while_single_timers_fill_all_queues() {
    IntStream.range(0, 2 * MAX_QUEUES + 1).forEach(i -> set("T|" + i, 1, () -> 1));

    readAll();

    assertThat(ready).hasSize(2 * MAX_QUEUES);
    fireAll();
  }

  @Test
  void a_second_timer_does_not_overtake_the_first_that_waits_on_disk() {
    IntStream.range(0, 40).forEach(i -> set("T|" + i, 1, () -> 1));
    readAll();
    List.copyOf(ready).forEach(this::fire);

    for (int i = 0; i < 40; i++) {
      set("T|" + i, 1, () -> 2);
      List.copyOf(ready).forEach(this::fire);
    }

    fireAll();
  }

  @Test
  void each_timer_comes_once_and_in_order_whatever_is_in_memory() {
    long seed = Long.getLong("seed", 1);
    System.out.println("DueQueuesTest: -Dseed=" + seed);
    Random random = new Random(seed);
    for (int step = 0; step < 4_000; step++) {
      int choice = random.nextInt(1_000);
      now += random.nextInt(2);
      if (choice < 100) {
        set(
            "T|" + random.nextInt(1 + random.nextInt(step % 2_000 < 1_000 ? 20 : 60)),
            1 + random.nextInt(choice < 10 ? 80 : 4),
            () -> now + random.nextInt(-500, 200));
      } else if (choice < 300) {
        read();
      } else if (choice < 302) {
        shard.restartMachine();
        follow();
      } else if (!ready.isEmpty()) {
        ReceiverQueue queue = List.copyOf(ready).get(random.nextInt(ready.size()));
        if (choice < 330) {
          queues.skip(queue, now + 50);
        } else {
          fire(queue);
        }
      }
    }
    fireAll();
  }

  private void onChange(ReceiverQueue queue) {
    if (queue.next().isPresent()) {
      ready.add(queue);
    } else {
      ready.remove(queue);
    }
  }

  private void set(String id, int count, LongSupplier due) {
    Rows.Builder rows = rows();
    for (int i = 0; i < count; i++) {
      long time = due.getAsLong();
      rows.addTimers(timer("t" + ++timers, time));
      times.computeIfAbsent(id, any -> new PriorityQueue<>()).add(time);
    }
    write(id, rows);
  }

  private void fire(ReceiverQueue queue) {
    ReceiverQueue.Item item = queue.next().orElseThrow();
    String id = queue.name().receiver();
    assertThat(item.delivery.getDue()).isEqualTo(times.get(id).remove()).isLessThanOrEqualTo(now);
    queues.change(queue, () -> queue.begin(item));
    write(id, rows().setKey(keyOf(item.delivery.getId())));
  }

  private void fireAll() {
    now += 1_000;
    for (readAll(); !ready.isEmpty(); readAll()) {
      fire(ready.iterator().next());
    }
    assertThat(times.values()).allMatch(Queue::isEmpty);
  }

  private void write(String id, Rows.Builder rows) {
    requests++;
    assertThat(shard.apply(Commands.request(1, requests, requests, writeRows(id, rows))).hasDone())
        .isTrue();
    follow();
  }

  private void readAll() {
    for (int reads = 0; queues.nextReadMillis() <= now; reads++) {
      assertThat(reads).as("reads in a row").isLessThan(500);
      read();
    }
  }

  private void read() {
    queues
        .nextRead(now)
        .ifPresent(from -> {
          ReadDue.Builder due = ReadDue.newBuilder().setNow(now);
          due.getRangeBuilder()
              .setIndex(DueOrder.TIMED)
              .setTime(from.time())
              .setNumber(from.number());
          shard.machine().query(Query.newBuilder().setDue(due).build());
        });
    follow();
  }

  private void follow() {
    for (DueFeed.Item item : shard.link().dueFeed().take()) {
      if (item instanceof DueFeed.Range range) {
        queues.add(range, now);
      } else if (item instanceof DueFeed.Change change) {
        Optional.ofNullable(change.before()).ifPresent(queues::remove);
        Optional.ofNullable(change.after()).ifPresent(it -> queues.add(it, false, now));
      } else {
        queues.clear();
      }
    }
  }
}
