package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.erase;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.projection.Layout;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.proto.rows.ExpiringReceipts;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.KeptDeletions;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadKeptDeletions;
import io.troupe.sharding.internal.proto.store.Reply;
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
import troupe.shaded.protobuf.MessageLite;

/** A shard keeps deleted events for projections until their deletion is released (I125). */
class KeptEventsTest {
  private static final String ANNA = "Account|anna";
  private static final Writer WRITER = new Writer("first", 1);
  private static final Query KEPT =
      Query.newBuilder().setKeptDeletions(ReadKeptDeletions.getDefaultInstance()).build();

  private final OneShard shard;
  private long requests;

  KeptEventsTest(@TempDir Path directory) throws IOException {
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

  private static Command keeping(String id, long to) {
    Command.Builder command = WRITER.delete(id, to).toBuilder();
    command.getDeleteEventsBuilder().setKeepsForProjections(true);
    return command.build();
  }

  private KeptDeletions kept() {
    return shard.machine().query(KEPT).getKeptDeletions();
  }

  private static Command release(KeptDeletions deletions) {
    return Command.newBuilder().setReleaseDeletions(deletions).build();
  }

  private List<Long> projected() {
    shard.freeSpace();
    ReadByOffset.Builder all =
        ReadByOffset.newBuilder().setTag("tag").setTo(Long.MAX_VALUE).setIsForProjection(true);
    return shard.read(Query.newBuilder().setByOffset(all)).getItemsList().stream()
        .map(Item::getNumber)
        .toList();
  }

  private long storedEvents() {
    shard.freeAllSpace();
    return shard.storedEvents();
  }

  private long storedWithLetter(char letter) {
    return shard.content().keySet().stream().filter(key -> key.get(0) == letter).count();
  }

  @Test
  void only_projections_read_kept_events_and_a_release_covers_no_later_deletion()
      throws IOException {
    apply(WRITER.append(ANNA, 1, 5, "tag"));
    apply(keeping(ANNA, 2));
    KeptDeletions first = kept();
    apply(keeping(ANNA, 4));
    shard.restart();

    assertThat(projected()).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(shard.events(ANNA)).containsExactly(5L);
    assertThat(shard.offsets("tag", 0)).hasSize(1);

    apply(release(first));
    apply(release(first));
    assertThat(projected()).containsExactly(3L, 4L, 5L);
    assertThat(storedEvents()).isEqualTo(3);

    apply(release(kept()));
    assertThat(projected()).containsExactly(5L);
    assertThat(storedEvents()).isEqualTo(1);
    assertThat(storedWithLetter('Y') + storedWithLetter('x')).isZero();
    assertThat(shard.status().hasKeptEvents()).isFalse();
  }

  @Test
  void a_page_of_many_entities_has_kept_events_only_for_a_projection() {
    for (int number = 0; number < 30; number++) {
      apply(WRITER.append(ANNA + number, 1, 2, "tag"));
      apply(keeping(ANNA + number, 1));
    }

    assertThat(projected()).hasSize(60);
    assertThat(shard.offsets("tag", 0)).hasSize(30);
  }

  @Test
  void a_deletion_of_level_7_keeps_nothing_unless_earlier_events_are_kept() {
    apply(WRITER.append(ANNA, 1, 5, "tag"));
    apply(WRITER.delete(ANNA, 1));
    assertThat(projected()).containsExactly(2L, 3L, 4L, 5L);
    assertThat(shard.status().hasKeptEvents()).isFalse();

    apply(keeping(ANNA, 2));
    apply(WRITER.delete(ANNA, 5));
    assertThat(projected()).containsExactly(2L, 3L, 4L, 5L);
    apply(release(kept()));
    assertThat(projected()).isEmpty();
    assertThat(storedEvents()).isZero();
  }

  @Test
  void a_deletion_up_to_a_rejected_event_is_listed() {
    apply(WRITER.append(ANNA, 1, 1, "tag"));
    apply(WRITER.appendAfter(1, ANNA, 4, 4, "tag"));
    apply(keeping(ANNA, 2));

    assertThat(projected()).containsExactly(1L, 4L);
    apply(release(kept()));
    assertThat(projected()).containsExactly(4L);
  }

  @Test
  void an_erasure_takes_kept_events_and_their_release_leaves_the_next_incarnation_alone() {
    apply(WRITER.append(ANNA, 1, 3, "tag"));
    apply(keeping(ANNA, 2));
    KeptDeletions beforeErasure = kept();
    apply(erase(ANNA));
    assertThat(projected()).isEmpty();
    assertThat(storedEvents()).isZero();

    apply(WRITER.append(ANNA, 1, 2, "tag"));
    apply(keeping(ANNA, 1));
    apply(release(beforeErasure));

    assertThat(projected()).containsExactly(1L, 2L);
    assertThat(kept().getDeletionsCount()).isEqualTo(1);
  }

  @Test
  void events_that_a_mend_has_taken_back_are_kept_for_nobody_also_after_a_restart() {
    for (int number = 0; number < 600; number++) { // more than one step of the search
      apply(WRITER.append("Account|a" + number, 1, 1));
    }
    apply(WRITER.append(ANNA, 1, 5, "tag"));
    apply(keeping(ANNA, 4));
    Command.Builder imported = Commands.saveSnapshot(ANNA, 4, 1, "state").toBuilder();
    imported
        .getSaveSnapshotBuilder()
        .getSnapshotBuilder()
        .setMendedAt(4)
        .addMends(ListedMend.newBuilder().setTo(2).setAt(4));
    apply(imported.build());

    for (int life = 0; life < 2; life++) {
      for (int page = 0; page < 3; page++) {
        assertThat(projected()).containsExactly(1L, 2L, 5L);
      }
      shard.content();
      shard.restartMachine();
    }
  }

  /** Otherwise a backup could have an offset from before the events that it lacks. */
  @Test
  void a_release_waits_for_a_cut() {
    apply(WRITER.append(ANNA, 1, 3, "tag"));
    apply(keeping(ANNA, 2));
    apply(Commands.cutStep(CutStep.Kind.HOLD, 1));

    assertThat(apply(release(kept())).getRefused().hasHold()).isTrue();
  }

  @Test
  void the_bytes_are_those_of_level_8() {
    apply(WRITER.append(ANNA, 1, 3, "tag"));
    apply(keeping(ANNA, 2));
    ShardKeys keys = new ShardKeys(7);
    byte[] key = keys.keptDeletion(kept().getDeletions(0).getOffset(), 2);

    assertThat(Path.of("src/test/resources/golden/shard-level-8-kept-events.txt"))
        .hasContent(
            String.join(
                "\n",
                line("delete", keeping(ANNA, 2)),
                line("query", KEPT),
                line("reply", shard.machine().query(KEPT)),
                line("release", release(kept())),
                "key " + HexFormat.of().formatHex(key),
                "value " + stored(key),
                "stream " + stored(keys.stream(ANNA)),
                line("by-offset", ReadByOffset.newBuilder().setIsForProjection(true).build()),
                line("cut", ReadCut.newBuilder().setWithKeptEvents(true).build()),
                line("history", History.newBuilder().setDeletedTo(2).setKeptAfter(0).build()),
                line("expiring", ReadExpiring.newBuilder().setEventKeysUntil(0).build()),
                line("held", ExpiringReceipts.newBuilder().setHoldsEventKeys(true).build()),
                line("position", Position.newBuilder().setUsesEventKeys(true).build()),
                line("layout", Layout.newBuilder().setUsesEventKeys(true).build())));
  }

  private String stored(byte[] key) {
    ByteBuffer value = shard.content().get(ByteBuffer.wrap(key).position(Integer.BYTES));
    return HexFormat.of().formatHex(value.array());
  }

  private static String line(String name, MessageLite message) {
    return name + " " + HexFormat.of().formatHex(message.toByteArray());
  }
}
