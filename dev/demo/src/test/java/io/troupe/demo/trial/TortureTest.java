package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.cli.console.Screen;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./troupe torture}, on real nodes. */
@Tag("soak")
class TortureTest {
  @Test
  void no_acknowledged_write_is_lost_when_nodes_are_killed() {
    long seed = Long.getLong("seed", 1);
    StringWriter out = new StringWriter();

    try (Screen screen = new Screen(new PrintWriter(out), false)) {
      assertThat(new Torture(screen, Path.of("../.."), 4, seed).run()).isTrue();
    } finally {
      System.out.println(out);
    }

    assertThat(out.toString())
        .containsPattern(
            "4 kills; [1-9][\\d,]* writes acknowledged, lost 0, refused yet written 0");
  }
}
