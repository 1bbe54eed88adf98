package io.troupe.app.journal;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Launcher;
import io.troupe.cli.console.Screen;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.tools.JournalFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Model.CommandSpec;

/** Work on a journal's files, with a progress bar and one message for each way to fail. */
final class JournalWork {
  private JournalWork() {}

  /** Work on an open journal. */
  interface OnFiles<T> {
    T run(JournalFiles files, ProgressListener progress) throws IOException;
  }

  /** Work that opens journals itself. */
  interface Work<T> {
    T run(ProgressListener progress) throws IOException;
  }

  static <T> T on(Path directory, String doing, CommandSpec spec, OnFiles<T> work)
      throws CommandFailure {
    return run(
        doing,
        spec,
        progress -> {
          try (JournalFiles files = JournalFiles.open(directory)) {
            return work.run(files, progress);
          }
        });
  }

  static <T> T run(String doing, CommandSpec spec, Work<T> work) throws CommandFailure {
    AtomicReference<String> bar = new AtomicReference<>("");
    try (Screen screen = new Screen(spec.commandLine().getErr(), Launcher.hasTerminal())) {
      screen.begin(() -> doing + bar.get());
      T result = work.run((done, total) -> bar.set(mebibytes(done, total)));
      screen.finish();
      return result;
    } catch (DataDirectoryException e) {
      throw CommandFailure.usage(message(e));
    } catch (JournalException.Unavailable e) {
      throw new CommandFailure(ExitCode.FAILED, message(e));
    } catch (JournalException e) {
      throw new CommandFailure(ExitCode.NO, message(e));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, doing + " failed: " + reason(e));
    }
  }

  /** Explains an exception of the file system, whose message is often only the file's name. */
  private static String reason(IOException e) {
    return switch (e) {
      case AccessDeniedException _ ->
          "user " + System.getProperty("user.name") + " may not use " + e.getMessage();
      case NoSuchFileException _ -> "there is no " + e.getMessage();
      case NotDirectoryException _ -> e.getMessage() + " is not a directory";
      default -> message(e) + " (" + e.getClass().getSimpleName() + ")";
    };
  }

  private static String message(Exception e) {
    return String.valueOf(e.getMessage());
  }

  private static String mebibytes(long done, long total) {
    String mebibytes = String.format(": %,d MiB", done >> 20);
    return total <= 0 ? mebibytes : mebibytes + Screen.bar(done, total);
  }
}
