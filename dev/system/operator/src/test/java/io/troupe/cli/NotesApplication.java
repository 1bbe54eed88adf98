package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.TroupeManagement;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Note;
import io.troupe.rig.samples.Note.Write;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shard;
import java.nio.file.Path;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** An application of one node with a management port, whose entities store texts. */
final class NotesApplication implements AutoCloseable {
  private static final String TOKEN = "the-token-of-this-test";
  private static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "Notes");

  /** Never started, so a text that begins with "mail " makes a send that is stuck. */
  private static final EntityTypeKey<String> MAIL = EntityTypeKey.create(String.class, "Mail");

  private final Rig cluster;
  private final String address;

  /** Takes a snapshot after its second text. */
  private static final class Notes extends Note {

    Notes(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public boolean shouldSnapshot(String state, String event, long sequenceNr) {
      return sequenceNr == 2;
    }
  }

  private NotesApplication(Rig cluster) {
    this.cluster = cluster;
    this.address =
        "127.0.0.1:"
            + get(TroupeManagement.get(cluster.system()).address()).orElseThrow().getPort();
  }

  /**
   * Starts it with an empty store that is ready.
   *
   * @param locations the directory whose files operators may name
   */
  static NotesApplication start(Path data, Path locations, String settings) {
    return new NotesApplication(describe(data, locations).settings(settings).start());
  }

  /** Starts it with a configuration by which only a command begins a store. */
  static NotesApplication awaitingCommand(Path data, Path locations, String settings) {
    return new NotesApplication(
        describe(data, locations)
            .settings(settings)
            .settings("troupe.sharding.bootstrap = command")
            .startUnready());
  }

  private static Rig.Builder describe(Path data, Path locations) {
    return Rig.of(1, data)
        .settings(
            """
            troupe.sharding { shards = 2, replicas = 1 }
            troupe.management { token = %s, locations = ["%s"] }
            """
                .formatted(TOKEN, locations))
        .onStart(NotesApplication::init);
  }

  private static void init(ActorSystem<?> node) {
    ReplicatedSharding.get(node)
        .init(
            Entity.of(TYPE, entity -> new Notes(entity.getEntityId())),
            DurableEffects.ofEvents(TYPE, String.class, String.class)
                .on(
                    String.class,
                    (state, text, out) -> {
                      if (text.startsWith("mail ")) {
                        out.send(MAIL, out.entityId(), text);
                      }
                    })
                .view(
                    View.of("notes", String.class),
                    (text, rows) -> rows.put(ViewKey.of(text, text.length()), text)));
  }

  ActorSystem<?> system() {
    return cluster.system("node-1");
  }

  String address() {
    return address;
  }

  void add(String id, String... texts) {
    for (String text : texts) {
      get(
          ReplicatedSharding.get(cluster.system("node-1"))
              .entityRefFor(TYPE, id)
              .<String>ask(replyTo -> new Write(text, replyTo), PATIENCE));
    }
  }

  void storeUnreadableEvent(String id) {
    Append.Builder append = Append.newBuilder().setPersistenceId(id);
    append.setRun(StoreNode.get(system()).run().id());
    append.addEventsBuilder().setSequenceNr(1).getEventBuilder().setSerializerId(987_654);
    Shard shard = get(StoreNode.get(system()).shards().open()).of(id);
    assertThat(get(shard.write(Command.newBuilder().setAppend(append).build())).hasDone()).isTrue();
  }

  Ran run(String... arguments) {
    return Ran.of(Map.of("TROUPE_AT", address, "TROUPE_TOKEN", TOKEN), arguments);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
