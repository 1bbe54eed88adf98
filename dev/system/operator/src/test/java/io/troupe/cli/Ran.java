package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;

/** The end of a command line. */
record Ran(int exitCode, String out, String err) {
  /** Runs a command in an environment that has only {@code variables}. */
  static Ran of(Map<String, String> variables, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        new OperatorCommand(variables)
            .run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    return new Ran(exitCode, out.toString(), err.toString());
  }

  static Ran at(String address, String... arguments) {
    return of(Map.of("TROUPE_AT", address), arguments);
  }

  /** Checks that it ended with 0 and no error, and returns its output. */
  String done() {
    assertThat(exitCode).as("%s", this).isZero();
    assertThat(err).isEmpty();
    return out;
  }

  /** Checks that it ended so, with one line of error, and returns that. */
  String failed(int expected) {
    assertThat(exitCode).as("%s", this).isEqualTo(expected);
    assertThat(err.lines()).singleElement().asString().startsWith("troupe: ");
    return err;
  }
}
