package io.troupe.sharding.internal.shard.machine.records;

import static io.troupe.sharding.internal.shard.machine.Commands.inPieces;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** Commands that come in pieces. */
@Tag("ci")
class UploadsTest {
  private static final int PIECE = 96 << 10;

  private final OneShard shard;

  UploadsTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 0);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private static void requireLost(Reply reply) {
    assertThat(reply.getRefused().getReason()).isEqualTo(Refused.Reason.UPLOAD_LOST);
  }

  /** Reads the state of an id, in pieces if need be. */
  private String state(String id) throws IOException {
    ReadState read = ReadState.newBuilder().setPersistenceId(id).build();
    ByteString state = ByteString.EMPTY;
    while (true) {
      Item piece = shard.read(Query.newBuilder().setState(read).setSkip(state.size())).getItems(0);
      state = state.concat(piece.getBytes());
      if (state.size() == piece.getTotalBytes()) {
        return StateRecord.parseFrom(state).getState().getPayload().toStringUtf8();
      }
    }
  }

  @Test
  void ten_megabytes_arrive_also_if_the_replica_is_restarted_in_between() throws IOException {
    String large = "0123456789".repeat(1 << 20);
    List<Command> pieces = inPieces("large", putState("a", 1, 1, large), PIECE);

    shard.applyAll(pieces.subList(0, 50));
    shard.restart();
    Reply reply = shard.applyAll(pieces.subList(50, pieces.size())).get(pieces.size() - 51);

    assertThat(reply.hasDone()).isTrue();
    assertThat(state("a")).isEqualTo(large);
    assertThat(shard.content()).as("state and counters").hasSize(3);
  }

  @Test
  void a_command_of_which_a_piece_is_missing_is_not_carried_out() {
    List<Command> pieces = inPieces("torn", saveSnapshot("a", 1, 1, "x".repeat(1_000)), 100);

    shard.applyAll(pieces.subList(0, 3));
    requireLost(shard.applyAll(pieces.subList(4, pieces.size())).get(pieces.size() - 5));

    requireLost(shard.apply(pieces.get(4)));
    assertThat(shard.content()).as("no upload, and counters").hasSize(2);
  }

  @Test
  void a_last_piece_that_is_repeated_asks_for_all_others_again_and_the_command_counts_once() {
    Command change = putState("a", 0, 1, "x".repeat(1_000));
    List<Command> pieces = inPieces("first", change, 100);
    shard.applyAll(pieces);
    var content = shard.content();

    requireLost(shard.apply(pieces.get(pieces.size() - 1)));
    shard.applyAll(inPieces("second", change, 100));

    assertThat(shard.content()).isEqualTo(content);
  }

  @Test
  void abandoned_uploads_make_room_for_new_ones() {
    Command change = putState("a", 0, 1, "x".repeat(1_000));
    List<Command> begun = inPieces("first", change, 100);
    shard.applyAll(begun.subList(0, 5));

    for (int i = 0; i < 3 * Uploads.MAX_OPEN; i++) {
      shard.applyAll(inPieces("abandoned " + i, change, 100).subList(0, 5));
    }

    assertThat(shard.content()).hasSize(2 + 5 * Uploads.MAX_OPEN);
    requireLost(shard.apply(begun.get(5)));
    Reply last = shard.applyAll(inPieces("last", change, 100)).get(begun.size() - 1);
    assertThat(last.hasDone()).isTrue();
  }
}
