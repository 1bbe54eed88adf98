package io.troupe.management.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.internal.routes.PresentStates.Answer;
import io.troupe.management.internal.routes.PresentStates.Question;
import io.troupe.management.internal.routes.PresentStates.State;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PresentStatesTest {
  @Test
  void a_question_and_its_answer_are_those_of_the_golden_file() {
    assertThat(Path.of("src/test/resources/golden/state-1.txt"))
        .hasContent(
            line(PresentStates.QUESTIONS, new Question(7, "Cart", "anna"))
                + line(PresentStates.ANSWERS, new Answer(7, State.of("full", 3), null)));
  }

  private static <T> String line(Topic<T> topic, T note) {
    assertThat(topic.decode(topic.encode(note))).contains(note);
    return topic.name() + " " + topic.encode(note) + "\n";
  }
}
