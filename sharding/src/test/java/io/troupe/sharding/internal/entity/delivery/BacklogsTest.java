package io.troupe.sharding.internal.entity.delivery;

import static io.troupe.sharding.internal.shard.machine.Commands.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The queues and the turns of one shard of 31, in virtual time. The node ends one attempt in each
 * millisecond, in the order in which they began, and reads one range of the index in 20 ms.
 */
@Tag("ci")
class BacklogsTest {
  private static final int MAX_QUEUES = 16_384 / 31;
  private static final int READ_MILLIS = 20;
  private static final int RANGE = 256;

  /** The attempts that are under way take about a third of this time. */
  private static final int PROMPT_MILLIS = 1_000;

  private final NavigableMap<DuePlace, Delivery> index = new TreeMap<>();
  private final Queue<Runnable> underWay = new ArrayDeque<>();
  private final Set<ReceiverQueue> inMemory = new HashSet<>();
  private final Queue<Consumer<Runnable>> background = new ArrayDeque<>();
  private final Turns turns =
      new Turns(this::nanos, () -> this.now, (delay, alarm) -> {}, background::add);
  private final Random random;
  private DueKind kind;
  private DueQueues queues;
  private long now = 1_000_000;
  private long numbers;
  private int reads;
  private int mostQueues;
  private int underWayAtMost;

  /** While set, no attempt ends. */
  private boolean isStalled;

  /** The time between two turns of the pace. With 1, the turns have no limit. */
  private int turnMillis = 1;

  BacklogsTest() {
    long seed = Long.getLong("seed", 1);
    System.out.println("BacklogsTest: -Dseed=" + seed);
    random = new Random(seed);
  }

  @Test
  void sends_pass_the_backlog_of_500_receivers_which_then_drains() {
    begin(DueKind.NEW_SENDS);
    IntStream.range(0, 8).forEach(i -> send("sender" + i, "busy", 0, 500));
    queues.clear(); // as for a new leader
    pass(100);

    assertPrompt(send("anna", "idle", 0, 1));
    assertDrains();
  }

  @Test
  void sends_pass_the_backlog_of_many_more_receivers_than_queues_which_then_drains() {
    floodAndProbe(2, 5_000);

    assertDrains();
  }

  @Test
  @Tag("full")
  void sends_pass_the_backlog_of_50_000_receivers() {
    floodAndProbe(3, 50_000);

    assertThat(index).hasSizeGreaterThan(100_000);
    assertThat(reads).as("the backlog is read only as it is delivered").isLessThan(200);
  }

  @Test
  void a_timer_passes_the_timers_of_many_more_entities_than_queues_which_then_fire() {
    begin(DueKind.TIMERS);
    for (int i = 0; i < 6_000; i++) {
      set("busy" + i % 3_000, now + 1 + i / 3_000);
    }
    pass(1_500);

    assertPrompt(List.of(set("idle", now + 10)));
    assertDrains();
  }

  /** The shard has only one send for each receiver of the large writes, as for the others. */
  @ParameterizedTest
  @EnumSource(names = {"NEW_SENDS", "FAILED"})
  void single_sends_amid_large_writes_outlast_a_stall_and_a_change_of_leader(DueKind chosen) {
    begin(chosen);
    isStalled = true;
    List<Delivery> unrelated = new ArrayList<>();
    for (int i = 0; i < 50_000; i += 1_000) {
      send("sender", "busy", i, 1_000);
      unrelated.addAll(send("anna", "idle" + i + "-", 0, 1 + random.nextInt(3)));
      pass(100);
    }

    assertServedAfterStall(unrelated, 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"NEW_SENDS", "FAILED", "TIMERS"})
  void receivers_with_few_deliveries_are_found_anywhere_in_a_backlog_of_single_ones(
      DueKind chosen) {
    stallAmidSingles(chosen, 5_000, 8);
    assertDrains();
  }

  @Test
  void receivers_with_a_backlog_do_not_pass_for_stragglers_while_a_new_leader_counts() {
    random.setSeed(1_868_884); // the stall ends 133 ms after a change of leader

    stallAmidSingles(DueKind.FAILED, 5_000, 8);
  }

  @Test
  void later_stragglers_do_not_prolong_the_first_scan() {
    begin(DueKind.TIMERS);
    Delivery early = set("early", now);
    DuePlace late = DuePlace.of(set("late", now + 10));
    Stragglers stragglers = new Stragglers(kind);
    stragglers.add(0, DuePlace.of(early), DuePlace.of(early), now);

    stragglers.add(0, late, late, now + 10);
    stragglers.read(new DueFeed.Range(kind.index(), DuePlace.BEFORE_ALL, late, List.of(early)));

    assertThat(stragglers.hasFullCount(early)).isTrue();
  }

  @Test
  @Tag("full")
  void receivers_with_few_sends_are_found_among_50_000_with_a_backlog() {
    stallAmidSingles(DueKind.NEW_SENDS, 50_000, 6);
  }

  @Test
  void the_newest_send_comes_first_after_a_change_of_leader_if_all_look_alike() {
    begin(DueKind.NEW_SENDS);
    isStalled = true;
    IntStream.range(0, 30_000).forEach(i -> send("sender" + i, "busy", i, 1));
    pass(100);

    assertServedAfterStall(send("anna", "idle", 0, 1), 1);
  }

  @Test
  void a_flood_leaves_room_for_a_single_send_also_if_no_attempt_ends() {
    begin(DueKind.NEW_SENDS);
    for (int second = 0; second < 12; second++) {
      send("sender", "busy", second * 500, 500);
      turns.begin();
      now += 1_001;
    }
    turns.begin();
    int before = underWay.size();

    send("anna", "idle", 0, 1);
    turns.begin();

    assertThat(underWay).hasSize(before + 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"NEW_SENDS", "FAILED", "TIMERS"})
  void nothing_starves_under_more_single_deliveries_than_the_node_can_make(DueKind chosen) {
    begin(chosen);
    List<Delivery> old =
        IntStream.range(0, 2_000)
            .mapToObj(i -> single("old" + i % (i < 1_000 ? 50 : 700)))
            .toList();

    for (int millis = 0; millis < 8_000; millis++) {
      single("new" + numbers);
      single("new" + random.nextInt(3_000));
      if (millis == 1_000) {
        queues.clear();
      }
      pass(1);
    }

    assertThat(old.stream().map(DuePlace::of).filter(index::containsKey).count()).isZero();
  }

  @Test
  void timers_that_keep_coming_faster_than_the_pace_do_not_fall_ever_further_behind() {
    begin(DueKind.TIMERS);
    turnMillis = 60; // beside callers, if a batch takes 20 ms

    for (int second = 0; second < 20; second++) {
      IntStream.range(0, 400).forEach(i -> single("entity" + numbers));
      pass(1_000);
    }

    assertThat(index.size()).as("timers that wait").isLessThan(800);
    assertThat(index.values()).allMatch(timer -> now - timer.getDue() <= 4_000);
  }

  @Test
  void one_flood_of_timers_keeps_to_the_pace_however_late_it_is() {
    begin(DueKind.TIMERS);
    turnMillis = 60;

    IntStream.range(0, 1_000).forEach(i -> single("entity" + i));
    pass(3_000);

    assertThat(index.size()).isBetween(400, 500);
  }

  /** A node may lead 127 shards, and each has four kinds of deliveries. */
  @Test
  void a_small_overflow_takes_little_memory() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<String> receivers = IntStream.range(0, 300).mapToObj(i -> "Account|" + i).toList();
    long before = threads.getCurrentThreadAllocatedBytes();

    for (int shard = 0; shard < 127; shard++) {
      receivers.forEach(new ReceiverFilter()::add);
      receivers.forEach(new ReceiverCounts()::add);
    }

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(16 << 20);
  }

  @Test
  void hardly_any_receiver_is_taken_for_one_of_50_000_others() {
    ReceiverFilter filter = new ReceiverFilter();
    IntStream.range(0, 50_000).forEach(i -> filter.add("Account|" + i));

    assertThat(IntStream.range(0, 200_000).filter(i -> filter.mayHave("Account|" + i)).count())
        .isBetween(50_000L, 50_003L);
  }

  @Test
  void a_count_is_never_too_low_and_seldom_too_high_among_50_000_others() {
    ReceiverCounts counts = new ReceiverCounts();
    for (int i = 0; i < 50_000; i++) {
      String receiver = "Account|" + i;
      IntStream.range(0, i % 20 + 2).forEach(any -> counts.add(receiver));
      counts.remove(receiver);
    }

    assertThat(IntStream.range(0, 50_000).filter(i -> counts.of("Account|" + i) <= i % 20))
        .isEmpty();
    assertThat(IntStream.range(50_000, 110_000).filter(i -> counts.of("Account|" + i) > 0))
        .hasSizeLessThan(25);
  }

  private void floodAndProbe(int senders, int receivers) {
    begin(DueKind.NEW_SENDS);
    List<Delivery> amidFlood = new ArrayList<>();
    for (int i = 0; i < senders * receivers; i += 1_000) {
      send("sender" + i / receivers, "busy", i % receivers, 1_000);
      amidFlood.addAll(send("anna", "early" + i + "-", 0, 1));
      pass(20);
    }
    assertPrompt(amidFlood);
    pass(3_000);
    assertPrompt(send("sender0", "idle", 0, 1));
    assertPrompt(send("anna", "several", 0, 100));
    assertThat(mostQueues).isLessThan(3 * MAX_QUEUES);
  }

  private void stallAmidSingles(DueKind chosen, int receivers, int each) {
    begin(chosen);
    isStalled = true;
    List<Delivery> unrelated = new ArrayList<>();
    for (int i = 0; i < receivers * each; i++) {
      single("busy" + i % receivers);
      if (random.nextInt(receivers * each / 100) == 0) {
        for (int few = kind == DueKind.TIMERS ? 1 : 1 + random.nextInt(4); few > 0; few--) {
          unrelated.add(single("idle" + i));
        }
      }
      pass(i % 10 == 0 ? 1 : 0);
    }

    assertServedAfterStall(unrelated, 2);

    String served = Attempts.receiverOf(unrelated.get(0).getId());
    assertPrompt(List.of(single(served)));
  }

  private Delivery single(String receiver) {
    return kind == DueKind.TIMERS
        ? set(receiver, now)
        : store(
            DeliveryId.newBuilder().setPersistenceId("sender" + numbers).setReceiver(receiver),
            now);
  }

  /** The stall goes on for a while, with or without a new leader. */
  private void assertServedAfterStall(List<Delivery> unrelated, int scans) {
    if (random.nextBoolean()) {
      queues.clear();
    }
    pass(random.nextInt(5_000));
    isStalled = false;
    int backlog = index.size();
    pass(scans * backlog / RANGE * READ_MILLIS);

    assertPrompt(unrelated);
    assertThat(index.size()).isGreaterThan(backlog / 2);
    assertThat(mostQueues).isLessThan(3 * MAX_QUEUES + underWayAtMost);
  }

  private void assertPrompt(List<Delivery> unrelated) {
    pass(PROMPT_MILLIS);
    assertThat(unrelated.stream().map(DuePlace::of).filter(index::containsKey).count())
        .as("unrelated deliveries that still wait")
        .isZero();
  }

  /** Keeping others prompt must not leave the node idle. */
  private void assertDrains() {
    pass(index.size() * 11 / 10 + 200);
    assertThat(index.size()).isZero();
    assertThat(inMemory).isEmpty();
  }

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(now);
  }

  private void begin(DueKind chosen) {
    kind = chosen;
    queues = new DueQueues(kind, MAX_QUEUES, this::nanos, this::onChange);
    pass(READ_MILLIS);
  }

  private void onChange(ReceiverQueue queue) {
    if (queue.size() > 0 || queue.hasBacklog()) {
      inMemory.add(queue);
    } else {
      inMemory.remove(queue);
    }
    turns.update(queue, this::attempt);
  }

  private void attempt(ReceiverQueue queue, ReceiverQueue.Item item, Turns.Turn turn) {
    queues.change(queue, () -> queue.begin(item));
    underWay.add(() -> {
      if (index.remove(item.place()) != null) {
        queues.remove(item.delivery);
      }
      turn.end(true);
    });
  }

  private List<Delivery> send(String sender, String prefix, int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(i -> DeliveryId.newBuilder().setPersistenceId(sender).setReceiver(prefix + i))
        .map(id -> store(id, now))
        .toList();
  }

  private Delivery set(String entity, long due) {
    return store(DeliveryId.newBuilder().setPersistenceId(entity).setTimer("t" + numbers), due);
  }

  private Delivery store(DeliveryId.Builder id, long due) {
    Delivery delivery =
        Delivery.newBuilder()
            .setId(id.setNumber(++numbers))
            .setCommand(object("command"))
            .setDue(due)
            .setFailures(kind == DueKind.FAILED ? 3 : 0)
            .setNextAttempt(kind == DueKind.FAILED ? due : 0)
            .build();
    index.put(DuePlace.of(delivery), delivery);
    queues.add(delivery, true, now);
    return delivery;
  }

  private void pass(int millis) {
    for (int i = 0; i < millis; i++) {
      if (++now % READ_MILLIS == 0) {
        queues.nextRead(now).ifPresent(this::read);
      }
      if (!isStalled && !underWay.isEmpty()) {
        underWay.remove().run();
      }
      turns.begin();
      while (now % turnMillis == 0 && !background.isEmpty()) {
        background.remove().accept(() -> {});
        if (turnMillis > 1) {
          break;
        }
      }
      mostQueues = Math.max(mostQueues, inMemory.size());
      underWayAtMost = Math.max(underWayAtMost, underWay.size());
    }
  }

  private void read(DuePlace from) {
    reads++;
    List<Delivery> entries = new ArrayList<>();
    DuePlace until = DuePlace.AFTER_ALL;
    for (Delivery delivery : index.tailMap(from).values()) {
      if (entries.size() == RANGE || delivery.getDue() > now) {
        until = DuePlace.of(delivery);
        break;
      }
      entries.add(delivery);
    }
    queues.add(new DueFeed.Range(kind.index(), from, until, entries), now);
  }
}
