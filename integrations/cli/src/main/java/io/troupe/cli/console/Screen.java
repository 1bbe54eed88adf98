package io.troupe.cli.console;

import java.io.PrintWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a command. On a terminal, the step under way is one line that keeps
 * changing; elsewhere, a line every few seconds. Thread-safe.
 */
public final class Screen implements AutoCloseable {
  private static final String SPINNER = "|/-\\";
  private static final String CLEAR_LINE = "\r\u001b[K";

  /** A line that wraps could not be cleared, so the terminal cuts it off. */
  @SuppressWarnings("InlineFormatString") // the name explains the escape codes
  private static final String UNWRAPPED = "\u001b[?7l%s\u001b[?7h";

  private static final int BAR_WIDTH = 30;
  private static final long TERMINAL_MILLIS = 100;
  private static final long PLAIN_MILLIS = 5_000;

  private final PrintWriter out;
  private final boolean terminal;
  private final Thread ticker = new Thread(this::tick, "screen");
  private @Nullable Supplier<String> step;
  private int ticks;

  /**
   * Makes a screen that writes to {@code out}.
   *
   * @param terminal whether a person watches {@code out}
   */
  public Screen(PrintWriter out, boolean terminal) {
    this.out = out;
    this.terminal = terminal;
    ticker.setDaemon(true);
    ticker.start();
  }

  /** Prints a line that stays. */
  public synchronized void say(String line) {
    out.println((terminal ? CLEAR_LINE : "") + line);
    out.flush();
  }

  /** Begins a step; {@code now} is asked again and again how it goes. */
  public synchronized void begin(Supplier<String> now) {
    boolean isFirst = step == null;
    step = now;
    if (terminal && isFirst) {
      show();
    }
  }

  /** Ends the step with a line that stays. */
  public synchronized void end(String line) {
    step = null;
    say("  " + line);
  }

  /** Ends the step without a line. */
  public synchronized void finish() {
    step = null;
    if (terminal) {
      out.print(CLEAR_LINE);
      out.flush();
    }
  }

  /** Returns a bar that shows how much of {@code total} is done. */
  public static String bar(long done, long total) {
    int filled = (int) Math.max(0, Math.min(BAR_WIDTH, BAR_WIDTH * done / total));
    return " ["
        + "#".repeat(filled)
        + ".".repeat(BAR_WIDTH - filled)
        + "] "
        + Math.min(100, 100 * done / total)
        + " %";
  }

  private void tick() {
    try {
      while (true) {
        synchronized (this) {
          wait(terminal ? TERMINAL_MILLIS : PLAIN_MILLIS);
          show();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void show() {
    @Nullable Supplier<String> now = step;
    if (now == null) {
      return;
    }
    if (terminal) {
      char spin = SPINNER.charAt(ticks++ % SPINNER.length());
      out.print(CLEAR_LINE + UNWRAPPED.formatted(spin + " " + now.get()));
      out.flush();
    } else {
      say("  ... " + now.get());
    }
  }

  @Override
  public void close() {
    ticker.interrupt();
    finish();
  }
}
