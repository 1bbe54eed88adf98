package io.troupe.sharding.internal.shard.machine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.MessageLite;

/** A copy gives an id a highest number beyond its last event. */
class SkipsTest {
  private static final long SOURCE = 7;
  private static final long TIME = 1_800_000_000_000L;
  private static final Writer WRITER = new Writer("entity", 1);

  private final Path directory;
  private final MachineStore store;
  private final Random random = new Random(1);
  private int stores = 1;

  SkipsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.store = new MachineStore(directory, 2, stores);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static CopiedEvents.Builder part(String id, long after, int events) {
    Append.Builder append =
        Append.newBuilder().setPersistenceId(id).setWriter("old").setAfter(after).setClock(1);
    for (int at = 1; at <= events; at++) {
      append.addEventsBuilder().setSequenceNr(after + at);
    }
    return CopiedEvents.newBuilder().setAppend(append);
  }

  private void copy(CopiedEvents.Builder part) {
    CopyEvents.Builder copy = CopyEvents.newBuilder().setSource(SOURCE).addParts(part);
    Command command = Command.newBuilder().setCopyEvents(copy).build();
    assertThat(takes(store, part.getAppend().getPersistenceId(), command)).isTrue();
  }

  private static boolean takes(MachineStore in, String id, Command command) {
    return !in.write(id, command).hasRefused();
  }

  private static Done described(MachineStore in, String id) {
    ReadNewest.Builder which = ReadNewest.newBuilder().setPersistenceId(id).setIsForCopy(true);
    return in.read(in.shardOf(id), Query.newBuilder().setNewest(which)).getDone();
  }

  private static String end(MachineStore in, String id) {
    Done done = described(in, id);
    return done.getNewest() + " to " + done.getSkippedTo();
  }

  private List<Long> numbers(String id) {
    return store.events(id).stream().map(Item::getNumber).toList();
  }

  @Test
  void only_the_event_after_the_skip_is_taken_and_it_names_the_last_event() throws IOException {
    copy(part("a", 0, 2).setSkippedTo(10));
    store.reload();

    assertThat(takes(store, "a", WRITER.append("a", 3, 3))).isFalse();
    assertThat(takes(store, "a", WRITER.append("a", 10, 10))).isFalse();
    assertThat(takes(store, "a", WRITER.append("a", 12, 12))).isFalse();
    assertThat(takes(store, "a", WRITER.append("a", 11, 11))).isTrue();

    assertThat(end(store, "a")).isEqualTo("11 to 0");
    assertThat(numbers("a")).containsExactly(1L, 2L, 11L);
    assertThat(EventRecord.parseFrom(store.events("a").getLast().getBytes()).getPrevious())
        .isEqualTo(2);
  }

  @Test
  void a_copy_goes_on_after_the_last_event_and_may_move_or_end_the_skip() {
    copy(part("a", 0, 0).setSkippedTo(10));
    assertThat(end(store, "a")).isEqualTo("0 to 10");
    copy(part("a", 0, 3));
    assertThat(end(store, "a")).isEqualTo("3 to 10");
    assertThat(described(store, "a").getCopiedFrom()).isEqualTo(SOURCE);
    copy(part("a", 3, 0).setSkippedTo(5));
    assertThat(end(store, "a")).isEqualTo("3 to 5");
    copy(part("a", 3, 0).setSkippedTo(3));
    assertThat(end(store, "a")).isEqualTo("3 to 0");
    copy(part("a", 3, 0).setSkippedTo(5));
    copy(part("a", 3, 2));
    assertThat(end(store, "a")).isEqualTo("5 to 0");
  }

  @Test
  void a_deletion_keeps_the_skip_and_no_later_event_is_deleted() {
    copy(part("a", 0, 3).setSkippedTo(10));
    for (long to : List.of(7L, Long.MAX_VALUE)) {
      takes(store, "a", WRITER.delete("a", to));
      store.freeSpace();
      assertThat(numbers("a")).isEmpty();
      assertThat(end(store, "a")).isEqualTo("3 to 10");
    }

    assertThat(takes(store, "a", WRITER.append("a", 11, 11))).isTrue();
    assertThat(numbers("a")).containsExactly(11L);
  }

  @Test
  void an_erasure_takes_the_skip_of_an_id_without_events() {
    copy(part("a", 0, 0).setSkippedTo(40));
    assertThat(store.view()).containsKey("highest of a");
    takes(store, "a", Commands.erase("a"));
    store.freeSpace();

    assertThat(end(store, "a")).isEqualTo("0 to 0");
    assertThat(store.view()).doesNotContainKey("highest of a");
    assertThat(takes(store, "a", WRITER.append("a", 41, 41))).isFalse();
  }

  @Test
  void each_change_of_a_skip_reaches_the_next_increment() throws IOException {
    BackupTarget target = Targets.open(directory.resolve("backups").toUri());
    store.useBlocks(false);
    copy(part("a", 0, 3));
    assertThat(backUpAndRestore(target, false).getNeedsLevel8()).isFalse();

    copy(part("a", 3, 0).setSkippedTo(10));
    copy(part("b", 0, 0).setSkippedTo(40));
    copy(part("c", 0, 0).setSkippedTo(40));
    assertThat(backUpAndRestore(target, false).getNeedsLevel8()).isTrue();
    store.useBlocks(true);

    copy(part("a", 3, 0).setSkippedTo(8));
    copy(part("b", 0, 0).setSkippedTo(0));
    backUpAndRestore(target, false);
    assertThat(backUpAndRestore(target, true).getNeedsLevel8()).isTrue();

    takes(store, "a", WRITER.append("a", 9, 9));
    takes(store, "c", WRITER.append("c", 41, 41));
    backUpAndRestore(target, false);
  }

  private Manifest backUpAndRestore(BackupTarget target, boolean isFull) throws IOException {
    Manifest backup = store.backUp(target, isFull, TIME + ++stores * 1_000L, random);
    try (MachineStore restored = new MachineStore(directory, 3, stores)) {
      BackupChoice choice = BackupChoice.withId(Manifests.describe(backup).id());
      assertThat(restored.restore(target, choice, TIME, _ -> {}))
          .isInstanceOf(AdminResult.Done.class);
      for (String id : List.of("a", "b", "c")) {
        assertThat(end(restored, id)).as(id).isEqualTo(end(store, id));
        assertThat(restored.events(id)).as(id).isEqualTo(store.events(id));
      }
    }
    return backup;
  }

  @Test
  void the_bytes_are_those_of_level_8() {
    copy(part("a", 0, 3).setSkippedTo(10));

    assertThat(Path.of("src/test/resources/golden/shard-level-8-skips.txt"))
        .hasContent(
            String.join(
                "\n",
                line("part", CopiedEvents.newBuilder().setSkippedTo(0).build()),
                line("described", described(store, "a")),
                line("stream", StreamRecord.newBuilder().setSkippedTo(10).build()),
                line("status", MendStatus.newBuilder().setSkippedTo(10).build()),
                line("history", History.newBuilder().setSkippedTo(10).build())));
  }

  private static String line(String name, MessageLite message) {
    return name + " " + HexFormat.of().formatHex(message.toByteArray());
  }
}
