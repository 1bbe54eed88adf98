package io.troupe.sharding.internal.entity.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.PeerLink;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** Two links on one thread. The test decides when each path delivers, and when time passes. */
class LinkTest {
  private static final int MIN_MESSAGES = 100;

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Runnable> ticks = new ArrayDeque<>();
  private final Queue<Runnable> artery = new ArrayDeque<>();
  private final List<Queue<Runnable>> paths = new ArrayList<>(List.of(artery));
  private final List<Integer> got = new ArrayList<>();
  private final List<RegionBatch> dropped = new ArrayList<>();
  private final List<Link> ends = List.of(link(0), link(1));
  private @Nullable Wire wire;
  private @Nullable Wire wireBack;
  private boolean isArteryCut;
  private int closedWires;
  private int sent;
  private int batchesOnArtery;
  private int answersOnArtery;

  /** A connection to one end. What is on it may still arrive after it has ended. */
  private final class Wire implements PeerLink.Connection {
    private final Queue<Runnable> frames = new ArrayDeque<>();
    private final int to;
    private boolean losesAll;

    private Wire(int to) {
      this.to = to;
      paths.add(frames);
    }

    @Override
    public boolean send(byte[] frame) {
      if (!losesAll) {
        frames.add(() -> ends.get(to).receive(parse(frame)));
      }
      return equals(to == 1 ? wire : wireBack);
    }

    @Override
    public void close() {
      closedWires++;
      if (to == 1) {
        wire = null;
      } else {
        wireBack = null;
      }
    }
  }

  private final class Peer implements PeerLink {
    private final int self;

    private Peer(int self) {
      this.self = self;
    }

    @Override
    public String address() {
      return "pekko://test";
    }

    @Override
    public long incarnation() {
      return 11 - self;
    }

    @Override
    public long ownIncarnation() {
      return 10 + self;
    }

    @Override
    public Optional<Connection> connection() {
      return Optional.ofNullable(self == 0 ? wire : wireBack);
    }
  }

  private Link link(int self) {
    Link.Setup setup =
        new Link.Setup(
            new NodeId("n" + self),
            new AtomicLong()::incrementAndGet,
            tasks::add,
            tasks::add,
            ticks::add,
            256,
            32 << 20,
            MIN_MESSAGES,
            batch ->
                batch.getEnvelopesList().forEach(it -> got.add(Integer.valueOf(it.toStringUtf8()))),
            dropped::add);
    return new Link(
        setup,
        new Peer(self),
        batch -> {
          batchesOnArtery += 1 - self;
          answersOnArtery += self;
          if (!isArteryCut) {
            artery.add(() -> ends.get(1 - self).receive(((Batch) batch).content()));
          }
        });
  }

  private static RegionBatch parse(byte[] frame) {
    try {
      return RegionBatch.parseFrom(frame);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Wire connect() {
    Wire made = new Wire(1);
    wire = made;
    return made;
  }

  private void send() {
    assertThat(ends.get(0).send(ByteString.copyFromUtf8(String.valueOf(sent++)))).isTrue();
  }

  private static void run(Queue<Runnable> queue, int most) {
    for (int i = Math.min(most, queue.size()); i > 0; i--) {
      queue.remove().run();
    }
  }

  private void settle() {
    while (!tasks.isEmpty()
        || !ticks.isEmpty()
        || paths.stream().anyMatch(path -> !path.isEmpty())) {
      passTick();
    }
  }

  private void passTick() {
    run(tasks, Integer.MAX_VALUE);
    paths.forEach(path -> run(path, Integer.MAX_VALUE));
    run(ticks, Integer.MAX_VALUE);
  }

  private void assertAllArrivedInOrder(String description) {
    settle();
    assertThat(got).as(description).isEqualTo(IntStream.range(0, sent).boxed().toList());
  }

  @Test
  void connections_that_break_stall_and_come_back_lose_repeat_and_reorder_nothing() {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    for (int step = 0; step < 200_000; step++) {
      int draw = random.nextInt(1_000);
      boolean isArteryHeld = step / 2_000 % 5 == 0;
      if (draw < 300) {
        send();
      } else if (draw < 600) {
        run(tasks, 2);
      } else if (draw < 700) {
        run(artery, isArteryHeld ? 0 : random.nextInt(9));
      } else if (draw < 900) {
        run(paths.get(Math.max(0, paths.size() - 1 - random.nextInt(3))), random.nextInt(9));
      } else if (draw < 990) {
        run(ticks, 1);
      } else if (wire == null) {
        connect();
      } else if (draw < 992) {
        wire.losesAll = true;
        wire.frames.clear();
      } else if (draw < 994) {
        wire = null;
      }
    }
    assertAllArrivedInOrder("seed " + seed);
  }

  @Test
  void batches_take_the_direct_connection() {
    connect();

    IntStream.range(0, 100).forEach(_ -> send());

    assertAllArrivedInOrder("over the connection");
    assertThat(batchesOnArtery).isZero();
  }

  @Test
  void a_new_connection_does_not_wait_for_artery() {
    isArteryCut = true;
    send();
    passTick();
    connect();
    send();

    IntStream.range(0, 4).forEach(tick -> passTick());

    assertThat(got).containsExactly(0, 1);
  }

  @Test
  void a_connection_that_delivers_nothing_is_closed_and_its_batches_take_artery() {
    send();
    settle();
    connect().losesAll = true;

    send();

    assertAllArrivedInOrder("through Artery");
    assertThat(wire).isNull();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void the_direct_connections_alone_carry_all(boolean didArteryWork, boolean isBothWays) {
    connect();
    wireBack = new Wire(0);
    if (didArteryWork) {
      send();
      settle();
    }
    isArteryCut = true;

    int ticksInAll = 10 * BatchSender.MAX_SILENT_TICKS;
    for (int tick = 0; tick < ticksInAll; tick++) {
      send();
      if (isBothWays) {
        ends.get(1).send(ByteString.copyFromUtf8("-1"));
      }
      passTick();
    }
    settle();

    assertThat(got).filteredOn(it -> it < 0).hasSize(isBothWays ? ticksInAll : 0);
    got.removeIf(it -> it < 0);
    assertAllArrivedInOrder("without Artery");
    assertThat(closedWires).isZero();
  }

  @Test
  void few_batches_share_an_acknowledgement_which_is_in_time_through_artery_alone() {
    connect();
    wireBack = new Wire(0);
    wireBack.losesAll = true;
    send();
    settle();
    answersOnArtery = 0;

    for (int tick = 0; tick < 60; tick++) {
      send();
      passTick();
    }

    assertAllArrivedInOrder("over the connection");
    assertThat(answersOnArtery).isBetween(9, 11);
    assertThat(closedWires).isZero();
  }

  @Test
  void only_the_first_messages_of_a_tick_leave_at_once_and_none_of_an_interrupted_thread() {
    Wire direct = connect();
    send();
    settle();
    send();
    settle();

    IntStream.range(0, 10).forEach(any -> send());
    assertThat(direct.frames).hasSize(Link.MAX_LONE_MESSAGES);
    settle();
    Thread.currentThread().interrupt();
    send();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(direct.frames).isEmpty();
    assertAllArrivedInOrder("alone and in batches");
  }

  @Test
  void without_artery_a_broken_connection_is_followed_by_the_next() {
    send();
    settle();
    wireBack = new Wire(0);
    isArteryCut = true;
    connect().losesAll = true;

    send();
    IntStream.range(0, 5 * BatchSender.MAX_SILENT_TICKS).forEach(any -> passTick());
    connect();

    assertAllArrivedInOrder("over the second connection");
  }

  @Test
  void what_no_path_has_delivered_for_long_is_given_up() {
    isArteryCut = true;
    send();
    settle();

    isArteryCut = false;
    connect();
    send();
    settle();

    assertThat(got).containsExactly(1);
  }

  @Test
  void small_batches_are_repeated_together_as_arterys_queue_is_short() {
    send();
    settle();
    connect().losesAll = true;
    for (int i = 0; i < 1_000; i++) {
      send();
      run(tasks, Integer.MAX_VALUE);
    }

    assertAllArrivedInOrder("through Artery");
    assertThat(batchesOnArtery).isLessThan(200);
  }

  @Test
  void a_batch_for_or_from_another_incarnation_is_ignored() {
    RegionBatch.Builder batch =
        RegionBatch.newBuilder().setNumber(1).addEnvelopes(ByteString.copyFromUtf8("7"));

    ends.get(1).receive(batch.setIncarnation(9).setToIncarnation(11).build());
    ends.get(1).receive(batch.setIncarnation(10).setToIncarnation(9).build());

    send();
    assertAllArrivedInOrder("only the present one");
  }

  @Test
  void a_batch_that_finds_no_room_is_reported_once() {
    RegionBatch.Builder batch =
        RegionBatch.newBuilder()
            .setIncarnation(10)
            .setToIncarnation(11)
            .addEnvelopes(ByteString.copyFrom(new byte[1 << 20]));

    // The first is about to be opened, and takes no room.
    for (int number = 1; number <= MIN_MESSAGES + 3; number++) {
      ends.get(1).receive(batch.setNumber(number).build());
      ends.get(1).receive(batch.build());
    }

    assertThat(dropped.stream().map(RegionBatch::getNumber))
        .containsExactly(MIN_MESSAGES + 2L, MIN_MESSAGES + 3L);
  }

  @Test
  void a_node_that_acknowledges_nothing_gets_a_bounded_number_of_messages() {
    ByteString large = ByteString.copyFrom(new byte[1 << 20]);

    long taken = IntStream.range(0, 1_000).filter(any -> ends.get(0).send(large)).count();

    assertThat(taken).isBetween((long) MIN_MESSAGES, MIN_MESSAGES + 1L);
  }
}
