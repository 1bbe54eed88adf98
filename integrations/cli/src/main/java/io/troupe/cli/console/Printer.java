package io.troupe.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.persistence.Printable;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** The standard output of a command. All text that passes it is made {@link Printable}. */
public final class Printer implements AutoCloseable {
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[J";

  private final PrintWriter out;
  private final PrintWriter err;
  private final Screen screen;
  private final Ink ink = new Ink(Launcher.hasColours());
  private final StepRate rate = new StepRate(System::nanoTime);

  public Printer(CommandSpec command) {
    this.out = command.commandLine().getOut();
    this.err = command.commandLine().getErr();
    this.screen = new Screen(out, Launcher.hasTerminal());
  }

  public void line(String text) {
    screen.say(Printable.of(text));
  }

  public void warning(String text) {
    screen.say(ink.warm(Printable.of(text)));
  }

  /** Prints to standard error, so that a script does not take the text for a result. */
  public void note(String text) {
    err.println(Printable.of(text));
    err.flush();
  }

  public void table(Table table) {
    screen.say(table.toText(ink));
  }

  /** Prints JSON with indentation. */
  public void json(JsonNode json) {
    json.toPrettyString().lines().forEach(this::line);
  }

  /** Clears a terminal, and does nothing elsewhere. */
  public void clear() {
    if (Launcher.hasTerminal()) {
      out.print(CLEAR_SCREEN);
    }
  }

  /** Shows the step under way, in place of the previous one. */
  public void progress(String text) {
    String shown = Printable.of(text);
    screen.begin(() -> shown);
  }

  /** Shows a step with a bar, or with the count alone if {@code total} is 0. */
  public static String step(String step, long done, long total) {
    if (total > 0) {
      return "%s: %,d of %,d%s".formatted(step, done, total, Screen.bar(done, total));
    }
    return done > 0 ? "%s: %,d".formatted(step, done) : step;
  }

  /**
   * Does the same for the step that this printer follows, with its rate and the time that is left.
   */
  public String timedStep(String step, long done, long total) {
    return step(step, done, total) + rate.after(step, done, total);
  }

  /** Ends the progress with a line that stays. */
  public void done(String text) {
    screen.end("done: " + Printable.of(text));
  }

  /** Ends the progress without a line. */
  public void endProgress() {
    screen.finish();
  }

  @Override
  public void close() {
    screen.close();
  }
}
