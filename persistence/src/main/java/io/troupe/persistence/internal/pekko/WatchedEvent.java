package io.troupe.persistence.internal.pekko;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.PersistentRepr;
import scala.Option;

/**
 * A replayed event that reports when its actor takes it. Pekko's protocol has no acknowledgement,
 * but typed and classic actors ask for the payload just before they run their event handler, and
 * not for an event that they stash or ignore. Pekko does not mean its interface to be implemented.
 */
final class WatchedEvent implements PersistentRepr {
  private final PersistentRepr event;
  private final Runnable onTaken;
  private final AtomicBoolean isTaken = new AtomicBoolean();

  WatchedEvent(PersistentRepr event, Runnable onTaken) {
    this.event = event;
    this.onTaken = onTaken;
  }

  @Override
  public Object payload() {
    if (!isTaken.getAndSet(true)) {
      onTaken.run();
    }
    return event.payload();
  }

  @Override
  public String manifest() {
    return event.manifest();
  }

  @Override
  public String persistenceId() {
    return event.persistenceId();
  }

  @Override
  public long sequenceNr() {
    return event.sequenceNr();
  }

  @Override
  public long timestamp() {
    return event.timestamp();
  }

  @Override
  public Option<Object> metadata() {
    return event.metadata();
  }

  @Override
  public String writerUuid() {
    return event.writerUuid();
  }

  @Override
  public boolean deleted() {
    return event.deleted();
  }

  @Override
  public ActorRef sender() {
    return event.sender();
  }

  @Override
  public PersistentRepr withTimestamp(long timestamp) {
    return event.withTimestamp(timestamp);
  }

  @Override
  public PersistentRepr withMetadata(Object metadata) {
    return event.withMetadata(metadata);
  }

  @Override
  public PersistentRepr withPayload(Object payload) {
    return event.withPayload(payload);
  }

  @Override
  public PersistentRepr withManifest(String manifest) {
    return event.withManifest(manifest);
  }

  @Override
  public PersistentRepr update(
      long sequenceNr, String persistenceId, boolean deleted, ActorRef sender, String writerUuid) {
    return event.update(sequenceNr, persistenceId, deleted, sender, writerUuid);
  }

  @Override
  public String toString() {
    return event.toString();
  }
}
