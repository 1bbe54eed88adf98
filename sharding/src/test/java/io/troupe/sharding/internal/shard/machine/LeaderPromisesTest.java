package io.troupe.sharding.internal.shard.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Checkpoint;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.PassOffset;
import io.troupe.sharding.internal.proto.store.PromiseMessage;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** I34: no event gets an offset that a leader has promised to leave out. */
class LeaderPromisesTest {
  private static final long NOW = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli() * 1000;
  private static final long OFFSET = Counters.ticksAt(NOW) * OneShard.SHARDS;
  private static final long SECOND = 1_000_000L * OneShard.SHARDS;

  private final OneShard shard;
  private final LeaderPromises leader;
  private long events;

  LeaderPromisesTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 3);
    leader = shard.link().promises();
    shard.applyAll(propose(leader, 1, reserve(OFFSET, NOW)));
  }

  @AfterEach
  void close() {
    shard.close();
  }

  @Test
  void the_next_event_lies_just_beyond_the_promise_also_after_a_refused_frame() {
    assertThat(leader.promise(OFFSET + SECOND)).isPresent();
    assertThat(propose(leader, 1, reserve(0, 0))).hasSize(2);

    shard.applyAll(propose(leader, 1, lateEvent()));

    assertThat(lastOffset()).isStrictlyBetween(OFFSET + SECOND, OFFSET + 2 * SECOND);
    assertThat(propose(leader, 1, lateEvent())).as("without a preface").hasSize(1);
  }

  @Test
  void nothing_is_promised_while_a_write_is_under_way_or_beyond_the_reservation() {
    List<Command> frame = propose(leader, 1, lateEvent());
    assertThat(leader.promise(OFFSET + SECOND)).isEmpty();

    shard.applyAll(frame);

    assertThat(leader.promise(OFFSET + SECOND).orElseThrow()).isGreaterThanOrEqualTo(lastOffset());
    assertThat(leader.promise(OFFSET + 10 * SECOND + 1)).isEmpty();
  }

  @Test
  void the_next_leader_keeps_a_promise_that_it_does_not_know_after_a_restart() throws IOException {
    assertThat(leader.promise(OFFSET + 10 * SECOND)).isPresent();
    shard.machine().durableIndex();
    shard.restart();

    shard.applyAll(propose(new LeaderPromises(), 2, lateEvent()));

    assertThat(lastOffset()).isGreaterThan(OFFSET + 10 * SECOND);
  }

  @Test
  void an_earlier_leader_does_not_use_the_reservation_of_a_later_leader() {
    shard.applyAll(propose(new LeaderPromises(), 2, reserve(OFFSET + 20 * SECOND, NOW * 2)));

    assertThat(leader.promise(OFFSET + 21 * SECOND)).isEmpty();
  }

  @Test
  void a_hold_for_a_backup_does_not_refuse_a_preface() {
    CutStep.Builder step = CutStep.newBuilder().setCut(1).setKind(CutStep.Kind.HOLD);
    shard.applyAll(propose(leader, 1, Command.newBuilder().setCutStep(step).build()));
    assertThat(leader.promise(OFFSET + SECOND)).isPresent();
    Command release = Command.newBuilder().setCutStep(step.setKind(CutStep.Kind.RELEASE)).build();

    shard.applyAll(propose(leader, 1, release, lateEvent()));

    assertThat(lastOffset()).isGreaterThan(OFFSET + SECOND);
  }

  @Test
  void neither_many_leaders_nor_a_readers_wrong_clock_drive_offsets_far_ahead() {
    shard.applyAll(propose(leader, 1, reserve(OFFSET, NOW * 2)));
    for (int term = 2; term < 50; term++) {
      shard.applyAll(propose(leader, term, lateEvent()));
      shard.applyAll(propose(leader, term, reserve(lastOffset(), NOW)));
    }

    assertThat(lastOffset()).isLessThan(OFFSET + 11 * SECOND);
  }

  @Test
  void a_reservation_does_not_make_replicas_compare_digests() {
    Request.Builder request = Request.newBuilder().setRun(1).setOldest(1);
    Command checkpoint =
        Command.newBuilder().setCheckpoint(Checkpoint.getDefaultInstance()).build();
    shard.apply(
        Command.newBuilder().setRequest(request.setNumber(1).setCommand(checkpoint)).build());
    request.setNumber(2).setCommand(reserve(OFFSET + SECOND, NOW));

    shard.applyAll(propose(leader, 2, Command.newBuilder().setRequest(request).build()));

    assertThat(shard.status().hasChanged()).isFalse();
  }

  @Test
  void the_bytes_are_the_same_as_ever() throws IOException {
    HexFormat hex = HexFormat.of();
    PromiseMessage answer =
        PromiseMessage.newBuilder()
            .setSender("a")
            .setOffset(OFFSET + SECOND)
            .setIsAnswer(true)
            .addShards(3)
            .addPassed(leader.promise(OFFSET + SECOND).orElseThrow())
            .build();
    ByteBuffer stored =
        Objects.requireNonNull(shard.content().get(ByteBuffer.wrap(new byte[] {'L'})));

    assertThat(
            List.of(
                "reserve " + hex.formatHex(reserve(OFFSET, NOW).toByteArray()),
                "preface " + hex.formatHex(propose(leader, 1).get(0).toByteArray()),
                "answer " + hex.formatHex(answer.toByteArray()),
                "request "
                    + hex.formatHex(Request.newBuilder().setClock(NOW).build().toByteArray()),
                "reply " + hex.formatHex(Reply.newBuilder().setClock(NOW).build().toByteArray()),
                "L " + hex.formatHex(stored.array())))
        .isEqualTo(
            Files.readAllLines(Path.of("src/test/resources/golden/shard-level-3-promises.txt")));
  }

  private List<Command> propose(LeaderPromises node, long term, Command... commands) {
    Optional<Command> preface = node.preface(term, shard.machine().appliedIndex() + 1);
    return Stream.concat(preface.stream(), Stream.of(commands)).toList();
  }

  private static Command reserve(long offset, long clock) {
    return Command.newBuilder()
        .setPassOffset(PassOffset.newBuilder().setOffset(offset).setReserveAt(clock))
        .build();
  }

  /** Returns an event of a writer whose clock shows 1970. */
  private Command lateEvent() {
    Append.Builder append = Append.newBuilder().setPersistenceId("a").setAfter(events++);
    append.addEvents(Event.newBuilder().setSequenceNr(events).addTags("red"));
    return Command.newBuilder().setAppend(append).build();
  }

  private long lastOffset() {
    return Collections.max(shard.offsets("red", 0));
  }
}
