package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Seal;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A sealed shard takes no change of the application's data (I91), and no shard one of a former
 * worker (I93).
 */
class SealingTest {
  private static final String ANNA = "Account|anna";
  private static final Writer WRITER = new Writer("first", 1);

  private final OneShard shard;
  private long requests;

  SealingTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private Reply apply(Command command) {
    requests++;
    return shard.apply(request(1, requests, requests, command));
  }

  private static Command seal(long number, boolean isSealed) {
    return Command.newBuilder()
        .setSeal(Seal.newBuilder().setNumber(number).setIsSealed(isSealed))
        .build();
  }

  @Test
  void only_the_record_of_the_migration_changes_also_after_a_restart() throws IOException {
    apply(WRITER.append(ANNA, 1, 1));
    apply(seal(5, true));
    shard.restart();

    for (Command change :
        List.of(
            WRITER.append(ANNA, 2, 2),
            WRITER.delete(ANNA, 1),
            saveSnapshot(ANNA, 1, 1, "state"),
            putState("Profile|anna", 1, 1, "state"))) {
      assertThat(apply(change)).isEqualTo(Sealing.REFUSAL);
    }
    assertThat(shard.events(ANNA)).containsExactly(1L);
    assertThat(apply(putState(OwnStates.MIGRATION, 1, 1, "record")).hasRefused()).isFalse();
  }

  @Test
  void a_refused_writer_does_not_wait_for_a_cut_and_so_breaks_none() {
    apply(seal(5, true));
    apply(Commands.cutStep(CutStep.Kind.HOLD, 1));
    assertThat(apply(WRITER.append(ANNA, 1, 1))).isEqualTo(Sealing.REFUSAL);
    assertThat(apply(putState(OwnStates.MIGRATION, 1, 1, "record")).getRefused().hasHold())
        .isTrue();
  }

  @Test
  void a_late_command_of_an_earlier_worker_has_no_effect() {
    apply(seal(5, true));
    apply(seal(4, false));
    assertThat(apply(WRITER.append(ANNA, 1, 1))).isEqualTo(Sealing.REFUSAL);

    apply(seal(7, false));
    apply(seal(6, true));
    apply(WRITER.append(ANNA, 1, 1));
    assertThat(shard.events(ANNA)).containsExactly(1L);
  }

  @Test
  void the_writes_of_a_former_worker_are_refused_also_after_a_restart() throws IOException {
    Command state = putState("Profile|anna", 1, 1, "state");
    apply(seal(5, false));
    apply(seal(7, false));
    shard.restart();

    assertThat(apply(state.toBuilder().setWorker(5).build())).isEqualTo(Sealing.OF_FORMER_WORKER);
    assertThat(apply(state.toBuilder().setWorker(7).build()).hasRefused()).isFalse();
  }

  @Test
  void the_bytes_are_those_of_level_7() {
    apply(seal(5, true));
    byte[] key = new ShardKeys(7).seal();
    ByteBuffer stored = shard.content().get(ByteBuffer.wrap(key).position(Integer.BYTES));
    HexFormat hex = HexFormat.of();

    assertThat(Path.of("src/test/resources/golden/shard-level-7-seal.txt"))
        .hasContent(
            "command %s\nkey %s\nvalue %s"
                .formatted(
                    hex.formatHex(seal(5, true).toByteArray()),
                    hex.formatHex(key),
                    hex.formatHex(stored.array())));
  }
}
