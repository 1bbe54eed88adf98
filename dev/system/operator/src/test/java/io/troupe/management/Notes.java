package io.troupe.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.rig.samples.EventLog;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Counts notes, tags them, and takes a snapshot after each whose text is "snap". */
public final class Notes extends EventLog {
  static final String SETTINGS =
      """
      pekko.actor.serializers.note = "io.troupe.management.Notes$NoteSerializer"
      pekko.actor.serialization-bindings."io.troupe.management.Notes$Note" = note
      """;

  /** Has no {@code toString}. */
  public static final class Note {
    final String text;

    Note(String text) {
      this.text = text;
    }
  }

  Notes(String persistenceId) {
    super(persistenceId);
  }

  static Append note(String text, ActorRef<Integer> replyTo) {
    return new Append(List.of(new Note(text)), replyTo);
  }

  /** Returns when the notes are stored. */
  static void add(ManagementClient node, String persistenceId, String... texts) {
    TestProbe<Integer> probe = TestProbe.create(node.system());
    ActorRef<Append> notes =
        node.system()
            .systemActorOf(new Notes(persistenceId), "notes-" + UUID.randomUUID(), Props.empty());
    for (String text : texts) {
      notes.tell(note(text, probe.getRef()));
      probe.receiveMessage(ManagementClient.TIMEOUT);
    }
    node.system().classicSystem().stop(Adapter.toClassic(notes));
    probe.expectTerminated(notes, ManagementClient.TIMEOUT);
  }

  @Override
  public boolean shouldSnapshot(Integer count, Object note, long sequenceNr) {
    return ((Note) note).text.equals("snap");
  }

  @Override
  public Set<String> tagsFor(Object note) {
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
