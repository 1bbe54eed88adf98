package io.troupe.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.NotSerializableException;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** A persistent actor that counts notes, and takes a snapshot after each whose text is "snap". */
public final class Notes extends EventSourcedBehavior<Notes.Add, Notes.Note, Integer> {
  static final String SETTINGS =
      """
      pekko.actor.serializers.note = "io.troupe.management.Notes$NoteSerializer"
      pekko.actor.serialization-bindings."io.troupe.management.Notes$Note" = note
      """;

  record Add(String text, ActorRef<Integer> replyTo) {}

  /** Has no {@code toString}. */
  public static final class Note {
    final String text;

    Note(String text) {
      this.text = text;
    }
  }

  Notes(String persistenceId) {
    super(PersistenceId.ofUniqueId(persistenceId));
  }

  /** Returns when the notes are stored. */
  static void add(ManagedNode node, String persistenceId, String... texts) {
    TestProbe<Integer> probe = node.kit.createTestProbe();
    ActorRef<Add> notes = node.kit.spawn(new Notes(persistenceId));
    for (String text : texts) {
      notes.tell(new Add(text, probe.getRef()));
      probe.receiveMessage(ManagedNode.TIMEOUT);
    }
    node.kit.stop(notes, ManagedNode.TIMEOUT);
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Add, Note, Integer> commandHandler() {
    return (count, add) -> Effect().persist(new Note(add.text())).thenReply(add.replyTo(), n -> n);
  }

  @Override
  public EventHandler<Integer, Note> eventHandler() {
    return (count, note) -> count + 1;
  }

  @Override
  public boolean shouldSnapshot(Integer count, Note note, long sequenceNr) {
    return note.text.equals("snap");
  }

  @Override
  public Set<String> tagsFor(Note note) {
    return Set.of("notes");
  }

  /** Cannot read the text "unreadable". */
  public static final class NoteSerializer extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return 4711;
    }

    @Override
    public String manifest(Object note) {
      return "note";
    }

    @Override
    public byte[] toBinary(Object note) {
      return ((Note) note).text.getBytes(UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
      String text = new String(bytes, UTF_8);
      if (text.equals("unreadable")) {
        throw new NotSerializableException("a note of a later version");
      }
      return new Note(text);
    }
  }
}
