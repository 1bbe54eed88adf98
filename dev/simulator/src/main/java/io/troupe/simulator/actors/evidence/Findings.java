package io.troupe.simulator.actors.evidence;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Where all checks of evidence report. Planted bugs leave the one call out to reach later checks.
 *
 * @param fail takes the invariant that is violated, and the finding
 */
public record Findings(BiConsumer<String, String> fail) {
  /** Fails the run after the present turn, unless {@code holds}. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  public void require(boolean holds, String invariant, String format, @Nullable Object... values) {
    if (!holds) {
      fail.accept(invariant, format.formatted(values));
    }
  }
}
