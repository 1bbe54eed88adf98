package io.troupe.sharding.internal.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class NotesTest {
  @Test
  void a_note_has_the_bytes_of_its_golden_file() {
    HealthMessage note = new HealthMessage.Note(new NodeId("a"), "topic", "text");
    HealthSerializer serializer = new HealthSerializer();

    byte[] bytes = serializer.toBinary(note);

    assertThat(serializer.fromBinary(bytes, "N")).isEqualTo(note);
    assertThat(Path.of("src/test/resources/golden/health-note-level-3.txt"))
        .hasContent(serializer.manifest(note) + " " + HexFormat.of().formatHex(bytes));
  }
}
