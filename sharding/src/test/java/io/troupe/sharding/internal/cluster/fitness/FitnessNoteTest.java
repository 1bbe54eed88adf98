package io.troupe.sharding.internal.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FitnessNoteTest {
  private static final FitnessNote NOTE =
      new FitnessNote(
          new NodeId("n1"),
          true,
          -5,
          120,
          new FitnessVerdict(new Handicap(1, true), false),
          Set.of(new NodeId("n3"), new NodeId("n1"), new NodeId("front-end")));

  @Test
  void a_note_has_the_text_of_the_golden_file_and_further_fields_are_skipped() {
    String text = NOTE.write();

    assertThat(Path.of("src/test/resources/golden/fitness-1.txt")).hasContent(text);
    assertThat(FitnessNote.read(NOTE.sender(), text)).contains(NOTE);
    assertThat(FitnessNote.read(NOTE.sender(), text + " and more")).contains(NOTE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "asks 1", "asks x 0 0 true true n1", "asks 1 0 0 true true n1,,%"})
  void another_text_is_no_note(String text) {
    assertThat(FitnessNote.read(NOTE.sender(), text)).isEmpty();
  }
}
