package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An application of one node with a management port, whose entities store texts. */
final class NotesNode implements AutoCloseable {
  private static final String TOKEN = "the-token-of-this-test";
  private static final EntityTypeKey<Add> TYPE = EntityTypeKey.create(Add.class, "Notes");

  /** Never started, so a text that begins with "mail " makes a send that is stuck. */
  private static final EntityTypeKey<String> MAIL = EntityTypeKey.create(String.class, "Mail");

  private final TestCluster cluster;
  private final String address;

  private record Add(String text, ActorRef<Done> replyTo) {}

  /** Its state is the latest text. It takes a snapshot after each second one. */
  private static final class Notes extends EventSourcedBehavior<Add, String, String> {
    Notes(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Add, String, String> commandHandler() {
      return (state, add) ->
          Effect().persist(add.text()).thenReply(add.replyTo(), now -> Done.done());
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, text) -> text;
    }

    @Override
    public boolean shouldSnapshot(String state, String event, long sequenceNr) {
      return sequenceNr == 2;
    }
  }

  /** Starts it, and returns when its port answers. */
  NotesNode(Path data, Path locations, String settings) {
    int port = FreePorts.take(1).get(0);
    address = "127.0.0.1:" + port;
    String config =
        """
        pekko.management.http.port = %d
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        troupe.sharding { shards = 2, replicas = 1 }
        troupe.management { token = %s, trust-loopback = off, locations = ["%s"] }
        """
            .formatted(port, TOKEN, locations);
    cluster = TestCluster.in(data).size(1).settings(config + settings).start();
    ReplicatedSharding.get(cluster.system("node-1"))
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
    until("the management port", () -> run("status"), ran -> ran.exitCode() == 0);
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
              .<Done>ask(replyTo -> new Add(text, replyTo), PATIENCE));
    }
  }

  Ran run(String... arguments) {
    return Ran.of(Map.of("TROUPE_AT", address, "TROUPE_TOKEN", TOKEN), arguments);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
