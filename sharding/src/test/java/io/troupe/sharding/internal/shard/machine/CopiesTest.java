package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas of a shard that came to their state by different ways have the same one. */
class CopiesTest {
  private static final Writer WRITER = new Writer("writer", 1);

  private final OneShard original;
  private final OneShard copy;

  CopiesTest(@TempDir Path directory) throws IOException {
    original = new OneShard(directory.resolve("original"), 3);
    copy = new OneShard(directory.resolve("copy"), 3);
  }

  @AfterEach
  void close() {
    original.close();
    copy.close();
  }

  private static byte[] snapshot(OneShard shard) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    shard.machine().snapshot().writeTo(bytes);
    return bytes.toByteArray();
  }

  @Test
  @Tag("ci")
  void a_replica_that_is_restarted_again_and_again_has_the_state_of_one_that_never_was()
      throws IOException {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    RandomCommands commands = new RandomCommands(seed, original);

    for (int round = 0; round < 25; round++) {
      List<Command> run = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        List<Command> next = commands.next();
        original.applyAll(next);
        run.addAll(next);
      }
      int half = random.nextInt(run.size());
      copy.applyAll(run.subList(0, half));
      copy.restart();
      copy.applyAll(run.subList(half, run.size()));
    }
    original.freeSpace();
    copy.freeSpace();

    assertThat(copy.content()).as("seed " + seed).isEqualTo(original.content());
    assertThat(copy.machine().appliedIndex()).isEqualTo(original.machine().appliedIndex());
  }

  @Test
  void what_was_durable_is_there_after_a_restart() throws IOException {
    long seed = Long.getLong("seed", 1);
    RandomCommands commands = new RandomCommands(seed, copy);
    long durable = 0;

    for (int i = 0; i < 2_000; i++) {
      copy.applyAll(commands.next());
      durable = copy.machine().durableIndex();
    }
    copy.reopen();

    assertThat(durable).as("seed " + seed).isPositive();
    assertThat(copy.machine().appliedIndex()).as("seed " + seed).isGreaterThanOrEqualTo(durable);
  }

  @Test
  void a_snapshot_replaces_whatever_there_was_by_an_equal_state() throws IOException {
    long seed = Long.getLong("seed", 1);
    RandomCommands commands = new RandomCommands(seed, original);
    for (int i = 0; i < 1_000; i++) {
      original.applyAll(commands.next());
    }
    copy.apply(WRITER.append("other", 1, 100, "red"));
    copy.apply(remember("account", false, "waits")); // in memory, to be written

    copy.machine().restore(new ByteArrayInputStream(snapshot(original)));

    assertThat(copy.content()).as("seed " + seed).isEqualTo(original.content());
    assertThat(copy.machine().appliedIndex()).isEqualTo(original.machine().appliedIndex());
    Command next = WRITER.append("new", 1, 10, "red");
    original.apply(next);
    long index = original.machine().appliedIndex();
    copy.machine().apply(next, index);
    copy.machine().commit(index);
    assertThat(copy.content()).as("seed " + seed).isEqualTo(original.content());
    copy.reopen();
    assertThat(copy.machine().appliedIndex()).isIn(0L, index - 1, index);
  }

  @Test
  void a_snapshot_is_the_state_at_the_moment_it_was_asked_for() throws IOException {
    original.apply(WRITER.append("a", 1, 10));
    var snapshot = original.machine().snapshot();
    var then = original.content();
    original.apply(WRITER.append("a", 11, 20));

    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    snapshot.writeTo(bytes);
    copy.machine().restore(new ByteArrayInputStream(bytes.toByteArray()));

    assertThat(copy.content()).isEqualTo(then);
    assertThat(copy.machine().appliedIndex()).isEqualTo(1);
  }

  @Test
  @Tag("ci")
  void a_state_whose_restoration_was_interrupted_counts_as_empty_and_is_restored_again()
      throws IOException {
    original.apply(WRITER.append("a", 1, 50_000, "red"));
    copy.apply(WRITER.append("b", 1, 10));
    byte[] snapshot = snapshot(original);
    byte[] torn = Arrays.copyOf(snapshot, snapshot.length * 2 / 3);

    assertThatThrownBy(() -> copy.machine().restore(new ByteArrayInputStream(torn)))
        .isInstanceOf(EOFException.class);
    copy.reopen();

    assertThat(copy.machine().appliedIndex()).isZero();
    copy.machine().restore(new ByteArrayInputStream(snapshot));
    assertThat(copy.content()).isEqualTo(original.content());
  }
}
