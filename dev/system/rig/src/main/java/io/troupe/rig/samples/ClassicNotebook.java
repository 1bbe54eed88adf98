package io.troupe.rig.samples;

import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.SnapshotOffer;

/**
 * A {@link Notebook} as a classic actor. It stores each text that it is told as a line, and answers
 * its sender with all lines. An empty text only reads.
 */
public class ClassicNotebook extends AbstractPersistentActor {

  private final String persistenceId;
  private String lines = "";

  public ClassicNotebook(String persistenceId) {
    this.persistenceId = persistenceId;
  }

  @Override
  public String persistenceId() {
    return persistenceId;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(String.class, line -> lines += line)
        .match(SnapshotOffer.class, offer -> lines = (String) offer.snapshot())
        .build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .matchEquals("", read -> answer())
        .match(String.class, line -> persist(eventOf(line), event -> onStored(line)))
        .build();
  }

  /** Returns what the journal gets for a line, such as the line with tags. */
  protected Object eventOf(String line) {
    return line;
  }

  /** Adds a line that is stored, and answers. */
  protected void onStored(String line) {
    lines += line;
    answer();
  }

  private void answer() {
    getSender().tell(lines, getSelf());
  }
}
