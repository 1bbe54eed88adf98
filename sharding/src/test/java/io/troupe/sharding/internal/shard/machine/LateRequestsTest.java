package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.inPieces;
import static io.troupe.sharding.internal.shard.machine.Commands.passOffset;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.shard.client.RequestNumbers;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A request is repeated, and its first copy arrives after later requests were acknowledged. */
class LateRequestsTest {
  private static final String ID = "account|1";
  private static final long RUN = 1;
  private static final Writer WRITER = new Writer("writer", RUN);

  private final OneShard shard;

  LateRequestsTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  record Case(String name, Command late, Command acknowledged) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Case> cases() {
    return List.of(
        new Case("delete all events", deleteEvents(ID, Long.MAX_VALUE), WRITER.append(ID, 1, 5)),
        new Case(
            "delete all snapshots",
            deleteSnapshots(ID, Long.MAX_VALUE),
            saveSnapshot(ID, 5, 1, "new")),
        new Case("save a deleted snapshot", saveSnapshot(ID, 5, 1, "old"), deleteSnapshots(ID, 5)),
        new Case(
            "save a replaced snapshot",
            saveSnapshot(ID, 5, 1, "old"),
            saveSnapshot(ID, 5, 2, "new")),
        new Case("delete any state", deleteState(ID, 0, 1), putState(ID, 0, 2, "new")),
        new Case("forget an entity", remember("a", true, "1"), remember("a", false, "1")),
        new Case("remember an entity", remember("a", false, "1"), remember("a", true, "1")),
        new Case("claim", claim(ID, 1, RUN), claim(ID, 2, 2)));
  }

  /** Returns what the shard stores for its users. */
  private Map<ByteBuffer, ByteBuffer> data() {
    Map<ByteBuffer, ByteBuffer> content = shard.content();
    content.keySet().removeIf(key -> "ghu".indexOf(key.get(0)) >= 0);
    return content;
  }

  private void requireNoEffect(Command late) throws IOException {
    Map<ByteBuffer, ByteBuffer> before = data();
    shard.apply(late);
    shard.restartMachine();
    shard.applyAll(inPieces("upload", late, 10));
    assertThat(data()).isEqualTo(before);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void a_late_copy_undoes_nothing_that_was_acknowledged(Case of) throws IOException {
    shard.apply(request(RUN, 1, 1, of.late()));
    shard.apply(request(RUN, 2, 2, of.acknowledged()));

    requireNoEffect(request(RUN, 1, 1, of.late()));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void nor_while_an_older_request_is_still_awaited(Case of) throws IOException {
    shard.apply(request(RUN, 2, 1, of.late()));
    shard.apply(request(RUN, 3, 1, of.acknowledged()));

    requireNoEffect(request(RUN, 2, 1, of.late()));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void nor_if_another_node_has_written_meanwhile(Case of) throws IOException {
    shard.apply(request(RUN, 1, 1, of.late()));
    shard.apply(request(2, 1, 1, of.acknowledged()));

    requireNoEffect(request(RUN, 1, 1, of.late()));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void a_request_that_was_given_up_takes_no_effect_after_a_later_one(Case of) throws IOException {
    RequestNumbers numbers = new RequestNumbers(RUN);
    numbers.begin(passOffset(0));
    Request late = numbers.begin(of.late());
    numbers.givenUp(late.getNumber());
    shard.apply(Command.newBuilder().setRequest(numbers.begin(of.acknowledged())).build());

    requireNoEffect(Command.newBuilder().setRequest(late).build());
  }

  @Test
  void a_repeated_request_gets_the_answer_that_it_got_first() {
    Command done = request(RUN, 1, 1, putState(ID, 1, 1, "first"));
    Command refused = request(RUN, 2, 1, putState(ID, 3, 2, "too early"));
    shard.applyAll(List.of(done, refused, request(2, 1, 1, putState(ID, 2, 3, "second"))));

    assertThat(shard.apply(done).hasDone()).isTrue();
    assertThat(shard.apply(refused).getRefused().getReason()).isEqualTo(Refused.Reason.NOT_NEXT);
  }

  @Test
  void requests_that_arrive_in_any_order_are_carried_out_once_each_and_take_little_room() {
    long seed = Long.getLong("seed", 1);
    List<Long> numbers = new ArrayList<>();
    LongStream.rangeClosed(2, 300).forEach(number -> numbers.addAll(List.of(number, number)));
    Collections.shuffle(numbers, new Random(seed));

    numbers.forEach(number -> shard.apply(request(RUN, number, 1, deleteState(ID, 0, number))));

    Query.Builder state = Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(ID));
    assertThat(shard.read(state).getItems(0).getNumber()).as("seed " + seed).isEqualTo(299);
    assertThat(shard.bytes()).as("seed " + seed).isLessThan(200);
  }

  @Test
  void the_sessions_of_nodes_that_were_restarted_very_often_are_bounded() {
    LongStream.rangeClosed(1, Sessions.MAX_SESSIONS + 10)
        .forEach(run -> shard.apply(request(run, 1, 1, passOffset(0))));

    assertThat(shard.content().keySet())
        .filteredOn(key -> key.get(0) == 'h')
        .hasSize(Sessions.MAX_SESSIONS)
        .allMatch(key -> key.getLong(1) > 10);
  }
}
