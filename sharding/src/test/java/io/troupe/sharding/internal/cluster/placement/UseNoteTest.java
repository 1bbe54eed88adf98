package io.troupe.sharding.internal.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.base.UsedTypes.Use;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UseNoteTest {
  private static final List<Use> USES =
      List.of(
          new Use("Cart, old", true, Set.of()),
          new Use("sharded-daemon-process-totals", false, Set.of(0, 9)));

  @Test
  void a_note_has_the_text_of_its_golden_file() {
    String text = UseNote.write(USES);

    assertThat(Path.of("src/test/resources/golden", UseNote.TOPIC + ".txt")).hasContent(text);
    assertThat(UseNote.read(text)).isEqualTo(USES);
  }

  @Test
  void lines_that_are_not_understood_are_skipped() {
    assertThat(UseNote.read("other,A,\nasked,%,\nruns,A,1\n" + UseNote.write(USES)))
        .isEqualTo(USES);
  }
}
