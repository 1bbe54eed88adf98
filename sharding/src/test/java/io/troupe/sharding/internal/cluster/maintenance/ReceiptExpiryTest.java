package io.troupe.sharding.internal.cluster.maintenance;

import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.RowCommands.TIME;
import static io.troupe.sharding.internal.shard.machine.RowCommands.delivered;
import static io.troupe.sharding.internal.shard.machine.RowCommands.drop;
import static io.troupe.sharding.internal.shard.machine.RowCommands.due;
import static io.troupe.sharding.internal.shard.machine.RowCommands.given;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.received;
import static io.troupe.sharding.internal.shard.machine.RowCommands.rows;
import static io.troupe.sharding.internal.shard.machine.RowCommands.send;
import static io.troupe.sharding.internal.shard.machine.RowCommands.stateOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.JournalException;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Receipts expire in virtual time, at real machines: the receiver's, and those of senders. */
class ReceiptExpiryTest {
  private static final int RECEIVER = 7;
  private static final String BOB = "Account|bob";
  private static final String ANNA = "Account|anna";
  private static final String CARL = "Account|carl";
  private static final long SOON = TIME + RowLimits.SHORT_RETENTION.toMillis();

  private final Path directory;
  private final Map<Integer, OneShard> shards = new HashMap<>();
  private final OneShard receiver;
  private final Deque<Runnable> tasks = new ArrayDeque<>();

  /** By the shard that is away: the reads that wait for it. */
  private final Map<Integer, List<CompletableFuture<Reply>>> away = new HashMap<>();

  private ReceiptExpiry expiry;
  private AgedOffsets aged;
  private long nanos = Long.MAX_VALUE - ofMinutes(5).toNanos(); // overflows
  private long wallMillis = TIME;
  private long passedMillis;
  private boolean isLeader = true;
  private boolean losesWrites;
  private long requests;
  private int reads;
  private final List<Command> written = new ArrayList<>();

  ReceiptExpiryTest(@TempDir Path directory) {
    this.directory = directory;
    this.receiver = shard(RECEIVER);
    this.expiry = newExpiry();
  }

  @AfterEach
  void close() {
    shards.values().forEach(OneShard::close);
  }

  private OneShard shard(int number) {
    return shards.computeIfAbsent(
        number,
        any -> {
          try {
            return new OneShard(directory.resolve("shard-" + number), number);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static int shardOf(String id) {
    return KeySpace.of(OneShard.SHARDS).shardOf(id.getBytes(UTF_8));
  }

  private ReceiptExpiry newExpiry() {
    aged = new AgedOffsets();
    return new ReceiptExpiry(
        new ReceiptExpiry.Setup(
            RECEIVER,
            () -> nanos,
            () -> wallMillis,
            receiver.link()::receipts,
            aged,
            this::read,
            this::write,
            () -> CompletableFuture.completedStage(passedMillis),
            tasks::add));
  }

  private CompletionStage<Reply> read(int shard, Query.Builder query) {
    reads++;
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    if (away.containsKey(shard)) {
      away.get(shard).add(reply);
    } else {
      reply.complete(shard(shard).machine().query(query.build()));
    }
    return reply;
  }

  private CompletionStage<Reply> write(Command command) {
    written.add(command);
    return losesWrites
        ? CompletableFuture.failedStage(new JournalException.Unavailable("no leader"))
        : CompletableFuture.completedStage(apply(receiver, command));
  }

  private Command numbered(Command command) {
    requests++;
    return request(1, requests, requests, command);
  }

  private Reply apply(OneShard shard, Command command) {
    return shard.apply(numbered(command));
  }

  private void pass(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      nanos += ofSeconds(1).toNanos();
      wallMillis += 1_000;
      aged.observe(receiver.link().receipts().newestOffset(), nanos);
      if (isLeader) {
        expiry.tick();
      }
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }
  }

  private long receipts() {
    return receiver.link().receipts().count();
  }

  private void ask(String key, long expires) {
    assertThat(apply(receiver, writeRows(BOB, keyed(given(key), expires))).hasDone()).isTrue();
  }

  /**
   * A send as its sender's leader has read it.
   *
   * @param passed the offset that the shard had passed
   */
  private record Seen(Delivery send, long passed) {
    Command atReceiver() {
      return writeRows(BOB, received(send.getId(), OneShard.SHARDS, passed, SOON));
    }
  }

  private Seen readSend(String sender) {
    DueDeliveries due = due(shard(shardOf(sender)), DueOrder.UNTRIED, Long.MAX_VALUE);
    return new Seen(due.getDeliveries(due.getDeliveriesCount() - 1), due.getPassed());
  }

  private Seen newSend(String sender, String to) {
    apply(shard(shardOf(sender)), writeRows(sender, rows().addSends(send(to, "command"))));
    return readSend(sender);
  }

  /** Has a new send reach its receiver. It still waits at its sender. */
  private Seen arrived(String sender, String to) {
    Seen seen = newSend(sender, to);
    assertThat(apply(receiver, seen.atReceiver()).hasDone()).isTrue();
    return seen;
  }

  private void end(Seen seen) {
    String sender = seen.send().getId().getPersistenceId();
    apply(shard(shardOf(sender)), delivered(List.of(seen.send())));
  }

  @Test
  void each_receipt_goes_at_its_own_time_and_an_idle_shard_gets_no_request() {
    pass(ofMinutes(1));
    ask("long", wallMillis + ofHours(1).toMillis());
    ask("short", wallMillis + ofMinutes(10).toMillis());

    pass(ofMinutes(10));
    assertThat(reads).isZero();
    pass(ofSeconds(10));
    assertThat(stateOf(receiver, BOB, given("short")).getIsUsed()).isFalse();
    pass(ofMinutes(49));
    assertThat(stateOf(receiver, BOB, given("long")).getIsUsed()).isTrue();
    pass(ofHours(1));

    assertThat(receiver.content().keySet()).noneMatch(key -> "RX".indexOf(key.get(0)) >= 0);
    assertThat(reads).isEqualTo(2);
    assertThat(written).hasSize(2);
    ask("short", wallMillis);
  }

  @Test
  void the_key_of_an_event_stays_until_the_projections_have_passed_its_time_and_others_go() {
    String ofEvent = "total|AAAAAAAAAAAAAAAAAAAAAA-_#2";
    passedMillis = wallMillis;
    ask(ofEvent, SOON);
    ask("order|17", SOON + 1_000);

    pass(ofHours(1));
    assertThat(stateOf(receiver, BOB, given(ofEvent)).getIsUsed()).isTrue();
    assertThat(receipts()).isEqualTo(1);
    passedMillis = wallMillis;
    pass(ofMinutes(2));

    assertThat(receipts()).isZero();
  }

  @Test
  void a_wall_clock_that_jumps_ahead_takes_no_receipt_before_ten_minutes_have_gone_by() {
    ask("older", SOON);
    pass(ofMinutes(5));
    ask("newer", SOON);
    wallMillis += Duration.ofDays(365).toMillis();

    pass(ofMinutes(5));
    assertThat(receipts()).isEqualTo(2);
    pass(ofMinutes(5));
    assertThat(stateOf(receiver, BOB, given("older")).getIsUsed()).isFalse();
    assertThat(stateOf(receiver, BOB, given("newer")).getIsUsed()).isTrue();
    pass(ofMinutes(2));
    assertThat(receipts()).isZero();
  }

  @Test
  void a_wall_clock_that_is_behind_keeps_receipts_longer() {
    ask("key", SOON);
    wallMillis -= ofHours(1).toMillis();

    pass(ofMinutes(69));
    assertThat(receipts()).isOne();
    pass(ofMinutes(2));
    assertThat(receipts()).isZero();
  }

  @Test
  void a_new_leader_knows_the_age_of_receipts_unless_its_node_has_just_started() {
    isLeader = false;
    ask("first", SOON);
    pass(ofMinutes(20));
    assertThat(reads).isZero();
    isLeader = true;
    pass(ofSeconds(1));
    assertThat(receipts()).isZero();

    ask("second", SOON);
    pass(ofMinutes(9));
    receiver.restartMachine();
    expiry = newExpiry();
    pass(ofMinutes(10));
    assertThat(receipts()).isOne();
    pass(ofSeconds(1));
    assertThat(receipts()).isZero();
  }

  @Test
  void the_receipt_of_a_send_that_still_waits_stays_and_is_looked_at_again() {
    Seen stuck = arrived(ANNA, "first");
    end(arrived(ANNA, "second"));

    pass(ofHours(1));
    assertThat(receipts()).isOne();
    assertThat(written).hasSize(1);
    assertThat(reads).isLessThan(2 * 60);
    assertThat(apply(receiver, readSend(ANNA).atReceiver()).getRefused().getMessage())
        .contains("same key");

    end(stuck);
    pass(ofSeconds(61));
    assertThat(receipts()).isZero();
  }

  @Test
  void a_shard_that_is_away_holds_up_only_the_receipts_of_its_own_sends() {
    assertThat(shardOf(ANNA)).isNotIn(shardOf(CARL), RECEIVER);
    end(arrived(ANNA, BOB));
    end(arrived(CARL, BOB));
    ask("key", SOON);
    List<CompletableFuture<Reply>> held = new ArrayList<>();
    away.put(shardOf(ANNA), held);

    pass(ofSeconds(605));
    assertThat(receipts()).isOne();
    pass(ofHours(3));
    assertThat(held).hasSize(1);
    held.get(0).completeExceptionally(new JournalException.Unavailable("no leader"));
    pass(ofMinutes(2));
    assertThat(held).hasSize(2);
    assertThat(receipts()).isOne();

    away.clear();
    held.get(1).completeExceptionally(new JournalException.Unavailable("no leader"));
    pass(ofMinutes(2));
    assertThat(receipts()).isZero();
  }

  private enum Ending {
    DELIVERED,
    DROPPED,
    ERASED
  }

  @ParameterizedTest
  @EnumSource
  void a_copy_of_a_send_that_comes_after_its_receipt_has_expired_does_not_count(Ending ending) {
    Seen seen = arrived(ANNA, BOB);
    apply(
        shard(shardOf(ANNA)),
        switch (ending) {
          case DELIVERED -> delivered(List.of(seen.send()));
          case DROPPED -> drop(seen.send().getId());
          case ERASED -> Commands.erase(ANNA);
        });
    pass(ofMinutes(11));
    assertThat(receipts()).isZero();
    receiver.restartMachine();

    assertThat(apply(receiver, seen.atReceiver()).getRefused().getMessage()).contains("long ago");
  }

  @Test
  void an_older_send_that_has_not_arrived_yet_counts_after_a_new_read() {
    Seen stuck = newSend(ANNA, "first");
    end(arrived(ANNA, "second"));
    pass(ofMinutes(11));

    assertThat(apply(receiver, stuck.atReceiver()).getRefused().getMessage()).contains("long ago");
    assertThat(apply(receiver, readSend(ANNA).atReceiver()).hasDone()).isTrue();
  }

  @Test
  void a_lost_expiry_is_made_again_and_one_that_comes_late_takes_no_newer_receipt() {
    ask("key", SOON);
    losesWrites = true;
    pass(ofMinutes(11));
    losesWrites = false;
    pass(ofSeconds(6));
    assertThat(receipts()).isZero();

    ask("key", SOON);
    assertThat(apply(receiver, written.get(0)).getDone().getNewest()).isZero();
    assertThat(receipts()).isOne();
  }

  @Test
  void ten_thousand_receipts_go_in_one_round_of_few_small_commands() {
    receiver.applyAll(
        IntStream.range(0, 10_000)
            .mapToObj(i -> numbered(writeRows(BOB, keyed(given("key " + i), SOON - i))))
            .toList());

    pass(ofSeconds(601));

    assertThat(receipts()).isZero();
    assertThat(written).hasSize(5).allMatch(command -> command.getSerializedSize() < 1_000);
  }
}
