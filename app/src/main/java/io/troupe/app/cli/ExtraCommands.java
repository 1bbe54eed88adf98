package io.troupe.app.cli;

import java.util.List;

/**
 * Commands that another module on the class path adds to {@code ./troupe}. They are found by {@link
 * java.util.ServiceLoader}.
 */
public interface ExtraCommands {
  /** Returns the heading of the commands in {@code ./troupe --help}. */
  default String heading() {
    return "Further commands";
  }

  /** Returns the commands: classes with picocli's {@code @Command}. */
  List<Class<?>> commands();

  /** Returns lines for the top of the examples in {@code ./troupe --help}. */
  List<String> examples();
}
