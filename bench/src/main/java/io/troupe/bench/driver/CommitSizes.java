package io.troupe.bench.driver;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import jdk.jfr.consumer.RecordingStream;

/**
 * Counts the entries that Troupe's journal makes durable with one sync, by its flight events.
 *
 * <p>The JVM throws all compiled code away when the flight recorder is started first. So start this
 * before a warm-up.
 */
public final class CommitSizes implements AutoCloseable {
  private final RecordingStream events = new RecordingStream();
  private final AtomicLong commits = new AtomicLong();
  private final AtomicLong entries = new AtomicLong();

  /** Begins to listen. */
  public CommitSizes() {
    events.enable("troupe.JournalCommit").withThreshold(Duration.ZERO);
    events.onEvent(
        "troupe.JournalCommit",
        commit -> {
          commits.incrementAndGet();
          entries.addAndGet(commit.getInt("entries"));
        });
    events.startAsync();
  }

  /**
   * Lets a load settle, measures it, and ends it. The figures have the mean size of the commits,
   * which are counted about a second late.
   */
  public MeasuredRun measure(
      ClosedLoop loop, double settleSeconds, double seconds, Map<String, String> settings) {
    loop.settle(settleSeconds);
    commits.set(0);
    entries.set(0);
    MeasuredRun run = loop.measure(seconds).figures(settings);
    double mean = commits.get() == 0 ? 0 : entries.doubleValue() / commits.get();
    loop.stop();
    return run.with(Figure.BATCH, mean);
  }

  @Override
  public void close() {
    events.close();
  }
}
