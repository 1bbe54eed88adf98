package io.troupe.demo.cli;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Ink;
import io.troupe.cli.console.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how a result is shown: as text or JSON, and perhaps as a page, too. */
final class OutputOptions {
  @Option(names = "--json", description = "Print JSON instead of text.")
  private boolean json;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Write a page with pictures to this file as well.")
  private @Nullable Path html;

  /** Shows a result. Each argument makes one form of it. */
  void show(
      PrintWriter out, Function<Ink, String> text, Supplier<String> jsonText, Supplier<String> page)
      throws CommandFailure {
    if (html != null) {
      write(html, page.get());
    }
    if (json) {
      out.println(jsonText.get());
    } else {
      out.print(text.apply(new Ink(Launcher.hasColours())));
      if (html != null) {
        out.println("The page: " + html.toAbsolutePath());
      }
    }
    out.flush();
  }

  private static void write(Path file, String page) throws CommandFailure {
    try {
      Files.writeString(file, page);
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage(
          "--html " + file + ": the directory does not exist; create it first");
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.FAILED, "--html " + file + ": the file cannot be written: " + e);
    }
  }
}
