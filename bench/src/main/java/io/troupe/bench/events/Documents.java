package io.troupe.bench.events;

import io.troupe.bench.driver.Payloads;
import io.troupe.bench.events.Account.Cbor;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.jspecify.annotations.Nullable;

/**
 * Entities that keep one document of any size: as an event, as a snapshot, or as a durable state.
 * An entity makes its document itself, as a large one would not fit into a command.
 */
final class Documents {

  static final int MAX_BYTES = 4_000_000;

  static final EntityTypeKey<Command> AS_EVENT = EntityTypeKey.create(Command.class, "AsEvent");
  static final EntityTypeKey<Command> AS_SNAPSHOT =
      EntityTypeKey.create(Command.class, "AsSnapshot");
  static final EntityTypeKey<Command> AS_STATE = EntityTypeKey.create(Command.class, "AsState");

  private static final byte[] ALL_ORDERS = allOrders();

  /** Names a document. */
  record Draft(int id, int bytes) implements Cbor {
    Document document() {
      int from = id % (ALL_ORDERS.length - MAX_BYTES);
      return new Document(Arrays.copyOfRange(ALL_ORDERS, from, from + bytes));
    }
  }

  /** JSON text inside CBOR: Pekko's serializer for JSON would compress a large document. */
  @SuppressWarnings("ArrayRecordComponent") // it is never compared
  record Document(byte[] json) implements Cbor {
    static final Document EMPTY = new Document(new byte[0]);

    Checksum checksum() {
      CRC32C crc = new CRC32C();
      crc.update(json);
      return new Checksum(crc.getValue());
    }
  }

  /** The reply to each command, for the document that the entity has then. */
  record Checksum(long value) implements Cbor {}

  sealed interface Command extends Cbor {}

  record Save(Draft draft, ActorRef<Checksum> replyTo) implements Command {}

  /** Has the entity leave memory after its answer. */
  record Stop(ActorRef<Checksum> replyTo) implements Command {}

  private Documents() {}

  private static byte[] allOrders() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Payloads.json().forEach(all::writeBytes);
    return all.toByteArray();
  }

  static final class AsEvent extends EventSourcedBehavior<Command, Document, Document> {

    AsEvent(PersistenceId id) {
      super(id);
    }

    @Override
    public Document emptyState() {
      return Document.EMPTY;
    }

    @Override
    public CommandHandler<Command, Document, Document> commandHandler() {
      return (_, command) ->
          switch (command) {
            case Save(Draft draft, ActorRef<Checksum> replyTo) ->
                Effect().persist(draft.document()).thenReply(replyTo, Document::checksum);
            case Stop(ActorRef<Checksum> replyTo) ->
                Effect().stop().thenReply(replyTo, Document::checksum);
          };
    }

    @Override
    public EventHandler<Document, Document> eventHandler() {
      return (_, event) -> event;
    }
  }

  /** Stores a small event, and replies when the snapshot after it is stored. */
  static final class AsSnapshot extends EventSourcedBehavior<Command, Draft, Document> {

    private @Nullable ActorRef<Checksum> waiting;

    AsSnapshot(PersistenceId id) {
      super(id);
    }

    @Override
    public Document emptyState() {
      return Document.EMPTY;
    }

    @Override
    public CommandHandler<Command, Draft, Document> commandHandler() {
      return (_, command) ->
          switch (command) {
            case Save(Draft draft, ActorRef<Checksum> replyTo) -> {
              waiting = replyTo;
              yield Effect().persist(draft);
            }
            case Stop(ActorRef<Checksum> replyTo) ->
                Effect().stop().thenReply(replyTo, Document::checksum);
          };
    }

    @Override
    public EventHandler<Document, Draft> eventHandler() {
      return (_, draft) -> draft.document();
    }

    @Override
    public boolean shouldSnapshot(Document state, Draft event, long sequenceNr) {
      return true;
    }

    @Override
    public SignalHandler<Document> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(SnapshotCompleted.class, (state, _) -> reply(state))
          .build();
    }

    private void reply(Document state) {
      if (waiting != null) {
        waiting.tell(state.checksum());
      }
    }
  }

  static final class AsState extends DurableStateBehavior<Command, Document> {

    AsState(PersistenceId id) {
      super(id);
    }

    @Override
    public Document emptyState() {
      return Document.EMPTY;
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Command, Document>
        commandHandler() {
      return (_, command) ->
          switch (command) {
            case Save(Draft draft, ActorRef<Checksum> replyTo) ->
                Effect().persist(draft.document()).thenReply(replyTo, Document::checksum);
            case Stop(ActorRef<Checksum> replyTo) ->
                Effect().stop().thenReply(replyTo, Document::checksum);
          };
    }
  }
}
