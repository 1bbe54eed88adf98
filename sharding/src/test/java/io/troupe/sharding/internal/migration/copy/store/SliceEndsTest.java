package io.troupe.sharding.internal.migration.copy.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.troupe.sharding.internal.node.plugins.query.SliceOffsets;
import io.troupe.sharding.internal.proto.copy.CopiedChoice;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.copy.OtherOffset;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import org.apache.pekko.persistence.query.TimestampOffset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SliceEndsTest {
  private static final Instant EARLY = Instant.parse("2020-01-01T00:00:00.000001Z");
  private static final Instant LATE = EARLY.plusNanos(1_000);
  private static final long HERE = 1L << 45;

  private final CopiedJournal.Builder notes = CopiedJournal.newBuilder();
  private final SliceEnds ends = new SliceEnds();

  @BeforeEach
  void scan() {
    ends.add("Cart|a", 3, LATE);
    ends.add("Cart|a", 2, LATE);
    ends.add("Cart|b", 1, EARLY);
  }

  /** Translates an offset for the slice of an id, of which the reader has seen an event. */
  private long translate(String id, long seen, Instant time) {
    int slice = EntityTypes.sliceOf(id);
    return SliceOffsets.translate(
        CopiedJournals.newBuilder().putJournals("j", notes.build()).build(),
        Slices.newBuilder().setEntityType(EntityTypes.of(id)).setMin(slice).setMax(slice).build(),
        new TimestampOffset(
            time, time, new scala.collection.immutable.Map.Map1<String, Object>(id, seen)));
  }

  @Test
  void a_reader_goes_on_only_if_it_has_seen_the_last_event_of_its_own_slices() {
    ends.save(notes, HERE, true);

    assertThat(translate("Cart|a", 3, LATE)).isEqualTo(HERE);
    assertThat(translate("Cart|b", 1, EARLY)).isEqualTo(HERE);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> translate("Cart|a", 1, EARLY))
        .withMessageContaining("catch up");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> translate("Cart|a", 2, LATE))
        .withMessageContaining("catch up");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> translate("Order|a", 1, LATE))
        .withMessageContaining("not copied");
  }

  @Test
  void a_copy_that_brings_nothing_skips_nothing() {
    ends.save(notes, HERE, true);
    ends.save(notes, HERE + 9, false);

    assertThat(translate("Cart|a", 3, LATE)).isEqualTo(HERE);
  }

  @Test
  void skipped_events_are_noted_and_stop_only_the_readers_of_their_slices() throws IOException {
    ends.addSkipped("totals", "Cart|a", ChronoUnit.MICROS.between(Instant.EPOCH, LATE));
    ends.save(notes, HERE, true);

    assertThat(ends.saveSkipped(notes, type -> true)).singleElement().asString().contains("totals");

    assertThat(translate("Cart|b", 1, EARLY)).isEqualTo(HERE);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> translate("Cart|a", 3, LATE))
        .withMessageContaining("late events");
    assertGolden("copy-notes-level-5.txt");
  }

  @Test
  void the_notes_of_level_4_have_the_bytes_of_the_golden_file() throws IOException {
    ends.save(notes, HERE, true);
    notes.putChoices(
        "Cart|Order",
        CopiedChoice.newBuilder()
            .putCompleteTo("", OtherOffset.newBuilder().setSequence(9).build())
            .setHasUntaggedEvents(true)
            .putTags("t", "Cart")
            .putOtherTags("u", "User")
            .build());

    assertGolden("copy-notes-level-4.txt");
  }

  private void assertGolden(String name) throws IOException {
    Path golden = Path.of("src/test/resources/golden", name);
    if (Boolean.getBoolean("tests.golden.write") && Files.notExists(golden)) {
      Files.write(golden, List.of(HexFormat.of().formatHex(notes.build().toByteArray())));
    }
    assertThat(CopiedJournal.parseFrom(HexFormat.of().parseHex(Files.readString(golden).strip())))
        .isEqualTo(notes.build());
  }
}
