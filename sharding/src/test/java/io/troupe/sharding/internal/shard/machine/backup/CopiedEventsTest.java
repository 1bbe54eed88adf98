package io.troupe.sharding.internal.shard.machine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.copy.CopiedTag;
import io.troupe.sharding.internal.proto.copy.OtherOffset;
import io.troupe.sharding.internal.proto.copy.TagEnds;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a shard does with the events of a copy. */
class CopiedEventsTest {
  private static final long SOURCE = 7;
  private static final long TIME = 1_800_000_000_000L;

  private final Path directory;
  private final MachineStore store;

  /** Further ids of the shard that has "a". */
  private final String b;

  private final String c;

  CopiedEventsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.store = new MachineStore(directory, 2, 1);
    List<String> ids =
        IntStream.range(0, 50)
            .mapToObj(String::valueOf)
            .filter(id -> store.shardOf(id) == store.shardOf("a"))
            .toList();
    this.b = ids.get(0);
    this.c = ids.get(1);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static CopiedEvents part(String id, long after, int events, boolean followsDeleted) {
    Append.Builder append =
        Append.newBuilder().setPersistenceId(id).setWriter("w").setAfter(after).setClock(1);
    for (int at = 1; at <= events; at++) {
      append.addEventsBuilder().setSequenceNr(after + at).addTags("t");
    }
    return CopiedEvents.newBuilder().setAppend(append).setFollowsDeleted(followsDeleted).build();
  }

  private static Command copy(long source, CopiedEvents... parts) {
    return Command.newBuilder()
        .setCopyEvents(CopyEvents.newBuilder().setSource(source).addAllParts(List.of(parts)))
        .build();
  }

  private boolean takes(Command command) {
    return !store.write("a", command).hasRefused();
  }

  private static List<Long> numbers(MachineStore of, String id) {
    return of.events(id).stream().map(Item::getNumber).toList();
  }

  @Test
  void all_parts_are_stored_or_none() {
    assertThat(takes(copy(SOURCE, part("a", 0, 2, false), part(b, 1, 1, false)))).isFalse();
    assertThat(store.newest("a")).isZero();

    assertThat(takes(copy(SOURCE, part("a", 0, 2, false), part("a", 2, 1, false)))).isTrue();
    assertThat(takes(copy(SOURCE, part("a", 2, 2, true)))).isFalse();
    assertThat(numbers(store, "a")).containsExactly(1L, 2L, 3L);
  }

  @Test
  void only_the_source_of_all_events_may_skip_beyond_them() {
    takes(copy(SOURCE, part("a", 0, 3, false), part(b, 0, 3, false), part(c, 0, 3, false)));
    takes(Command.newBuilder().setAppend(part(b, 3, 1, false).getAppend()).build());
    takes(copy(SOURCE, part(b, 4, 1, false)));

    assertThat(takes(copy(SOURCE, part("a", 10, 1, true)))).isTrue();
    assertThat(takes(copy(SOURCE, part(b, 10, 1, true)))).as("after an entity's write").isFalse();
    assertThat(takes(copy(SOURCE + 1, part(c, 10, 1, true)))).as("of another source").isFalse();
    assertThat(numbers(store, "a")).containsExactly(11L);
    assertThat(numbers(store, b)).hasSize(5);
  }

  @Test
  void skipped_events_leave_the_disk_and_the_backups() throws IOException {
    BackupTarget target = Targets.open(directory.resolve("backups").toUri());
    Random random = new Random(1);
    takes(copy(SOURCE, part("a", 0, 3, false), part(b, 0, 3, false)));
    store.backUp(target, /* isFull= */ false, TIME, random);

    takes(copy(SOURCE, part("a", 10, 2, true), part(b, 10, 0, true)));
    store.freeSpace();
    Manifest increment = store.backUp(target, /* isFull= */ false, TIME, random);

    store.freeAllSpace();
    assertThat(store.storedEvents()).isEqualTo(2);
    try (MachineStore restored = new MachineStore(directory, 3, 2)) {
      BackupChoice choice = BackupChoice.withId(Manifests.describe(increment).id());
      assertThat(restored.restore(target, choice, TIME, progress -> {}))
          .isInstanceOf(AdminResult.Done.class);
      assertThat(numbers(restored, "a")).containsExactly(11L, 12L);
      assertThat(restored.newest(b)).isEqualTo(10);
      assertThat(restored.view()).isEqualTo(store.view());
    }
  }

  /** {@code -Dtests.golden.write=true} writes the file if it is missing. */
  @Test
  void the_messages_and_notes_of_copies_have_the_same_bytes_as_ever() throws IOException {
    Path golden = Path.of("src/test/resources/golden/copy-level-3.txt");
    Command copy = copy(SOURCE, part("a", 4, 1, true));
    takes(copy);
    Query.Builder describe =
        Query.newBuilder()
            .setNewest(ReadNewest.newBuilder().setPersistenceId("a").setIsForCopy(true));
    Done described =
        store.read(store.shardOf("a"), describe).getDone().toBuilder().setWasErased(true).build();
    CopiedTag.Builder end =
        CopiedTag.newBuilder().setThere(OtherOffset.newBuilder().setSequence(9)).setHere(1L << 45);
    CopiedJournal journal =
        CopiedJournal.newBuilder()
            .putTags("t", end.build())
            .putCompleteTo("t", OtherOffset.newBuilder().setTimeBasedUuid("u").build())
            .setHasUntaggedEvents(true)
            .build();

    List<String> lines =
        Stream.of(
                Map.entry("copy", copy),
                Map.entry("describe", describe.build()),
                Map.entry("described", described),
                Map.entry("stream", StreamRecord.newBuilder().setCopiedFrom(SOURCE).build()),
                Map.entry("state", ChangeState.newBuilder().setReplaces(5).build()),
                Map.entry("notes", CopiedJournals.newBuilder().putJournals("j", journal).build()),
                Map.entry(
                    "written",
                    CopiedJournal.newBuilder()
                        .setWritten(TagEnds.newBuilder().putEnds("t", end.getThere()))
                        .build()))
            .map(it -> it.getKey() + " " + HexFormat.of().formatHex(it.getValue().toByteArray()))
            .toList();
    if (Boolean.getBoolean("tests.golden.write") && Files.notExists(golden)) {
      Files.write(golden, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(golden));
  }
}
