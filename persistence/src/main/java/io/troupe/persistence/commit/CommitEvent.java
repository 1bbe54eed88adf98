package io.troupe.persistence.commit;

import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;

/**
 * A group commit in a flight recording. It says how many entries of how many bytes one sync has
 * made durable, and how long it took. By default it is recorded if it took 10 ms or more.
 */
@Name("troupe.JournalCommit")
@Label("Journal Commit")
@Category({"Troupe", "Journal"})
@StackTrace(false)
@Threshold("10 ms")
@SuppressWarnings("UnusedVariable") // the recorder reads the fields
final class CommitEvent extends Event {
  @Label("Directory")
  private final String directory;

  @Label("Entries")
  private final int entries;

  @Label("Bytes")
  @DataAmount
  private final long bytes;

  private CommitEvent(String directory, int entries, long bytes) {
    this.directory = directory;
    this.entries = entries;
    this.bytes = bytes;
  }

  /** Begins an event, and returns what ends it. Needs the module {@code jdk.jfr}. */
  static Runnable begin(String directory, int entries, long bytes) {
    CommitEvent event = new CommitEvent(directory, entries, bytes);
    event.begin();
    return event::commit;
  }
}
