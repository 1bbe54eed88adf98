package io.troupe.sharding.internal.node.plugins.projection;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.projection.Feed;
import io.troupe.sharding.internal.proto.projection.Handled;
import io.troupe.sharding.internal.proto.projection.Import;
import io.troupe.sharding.internal.proto.projection.Layout;
import io.troupe.sharding.internal.proto.projection.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.MessageLite;

class ProjectionFormatTest {
  private static final Layout LAYOUT =
      Layout.newBuilder()
          .setVersion(ProjectionStates.VERSION)
          .setRanges(2)
          .setGeneration(3)
          .setNextRanges(4)
          .addHandled(Handled.newBuilder().setMaxSlice(599).setOffset(5))
          .addHandled(Handled.newBuilder().setMinSlice(600).setMaxSlice(1023).setOffset(9))
          .setIsPaused(true)
          .build();

  /** {@code -Dtests.golden.write=true} writes the file if it is missing. */
  @Test
  void positions_and_layouts_have_the_same_ids_and_bytes_as_ever() throws IOException {
    Path golden = Path.of("src/test/resources/golden/projection-level-3.txt");
    Slot range = Layouts.slot("p", LAYOUT, 1);
    Feed.Builder slices =
        Feed.newBuilder().setEntityType("T").setMinSlice(512).setMaxSlice(1023).setOfStates(true);
    Position.Builder full =
        range.first().orElseThrow().toBuilder()
            .setVersion(ProjectionStates.VERSION)
            .setOwner(7)
            .setNode("n")
            .setFailure("E")
            .setFeed(slices)
            .setIsRetired(true)
            .setImportStep(Import.TRANSLATED);
    List<String> lines =
        new ArrayList<>(List.of(line("layout", LAYOUT), line(range.id(), full.build())));
    Position tagged =
        Position.newBuilder()
            .setVersion(ProjectionStates.VERSION)
            .setFeed(Feed.newBuilder().setTag("t"))
            .setImportStep(Import.HELD)
            .build();
    UUID uuid = UUID.fromString("c232ab00-9414-11ec-b3c8-9f6bdeced846");
    for (Object offset : List.of(Offset.timeBasedUUID(uuid), "text", -2L, 3)) {
      lines.add(
          line(offset.getClass().getSimpleName(), StoredOffsets.movedTo(tagged, offset).build()));
    }

    if (Boolean.getBoolean("tests.golden.write") && Files.notExists(golden)) {
      Files.write(golden, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(golden));
  }

  @Test
  void a_position_that_has_moved_in_has_the_same_bytes_as_ever() {
    Position moved = Position.newBuilder().setVersion(1).setSequence(5).setHasMovedIn(true).build();

    assertThat(Path.of("src/test/resources/golden/projection-level-4-moved.txt"))
        .hasContent(line("moved", moved));
  }

  private static String line(String name, MessageLite message) {
    return name + " " + HexFormat.of().formatHex(message.toByteArray());
  }
}
