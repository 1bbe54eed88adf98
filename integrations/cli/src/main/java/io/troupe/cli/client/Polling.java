package io.troupe.cli.client;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.time.Duration;
import java.util.Optional;

/** Follows work that the nodes carry out, and shows its progress until it is over. */
public final class Polling {
  private static final Duration INTERVAL = Duration.ofMillis(250);

  private Polling() {}

  /** One look at the work. */
  public interface Look {
    /** Returns a line about the step under way, or nothing if the work is over. */
    Optional<String> pending() throws CommandFailure;
  }

  /**
   * Looks until the work is over.
   *
   * @param client the one that {@code look} uses
   * @throws CommandFailure with {@link ExitCode#UNKNOWN} if no node has answered for a while
   */
  public static void follow(NodeClient client, Printer out, Look look) throws CommandFailure {
    long answeredNanos = System.nanoTime();
    while (true) {
      try {
        Optional<String> pending = look.pending();
        if (pending.isEmpty()) {
          out.endProgress();
          return;
        }
        out.progress(pending.get());
        answeredNanos = System.nanoTime();
      } catch (CommandFailure e) {
        if (!client.isTemporary(e)) {
          throw e;
        } else if (System.nanoTime() - answeredNanos >= client.retryFor().toNanos()) {
          throw new CommandFailure(
              ExitCode.UNKNOWN, "the work has begun, but its end is unknown: " + e.getMessage());
        }
        out.progress("waiting for an answer: " + e.getMessage());
      }
      pause(INTERVAL);
    }
  }

  public static void pause(Duration time) throws CommandFailure {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCode.UNKNOWN, "interrupted; work that has begun goes on");
    }
  }
}
