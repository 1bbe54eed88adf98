import io.troupe.actors.*;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Sink;

/** Runs entities, queries and a group on a node. */
public final class Nodes extends Program {
  @Override
  void run(Path directory) throws Exception {
    String settings =
        """
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical.port = %d
        pekko.cluster.seed-nodes = ["pekko://nodes@127.0.0.1:%1$d"]
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        troupe.node-id = n0
        troupe.data-dir = "%s"
        troupe.client.request-timeout = 60 s
        troupe.sharding { founding-nodes = [n0], shards = 3 }
        troupe.groups.text.voters = [n0]
        """;
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(), "nodes", config(settings, FreePorts.take(1).get(0), directory));
    entities(system);
    group(system);
    stop(system);
  }

  private void entities(ActorSystem<?> system) throws Exception {
    EntityTypeKey<Notes.Add> type = EntityTypeKey.create(Notes.Add.class, "Notes");
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(type, context -> new Notes(PersistenceId.of("Notes", context.getEntityId()))));
    for (String word : List.of("a", "b")) {
      see(
          "entity",
          get(
              sharding
                  .entityRefFor(type, "anna")
                  .<String>ask(replyTo -> new Notes.Add(word, replyTo), Duration.ofMinutes(1))));
    }
    ReplicatedReadJournal queries =
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
    see(
        "events",
        get(
            queries
                .currentEventsByPersistenceId("Notes|anna", 0, 9)
                .map(EventEnvelope::event)
                .runWith(Sink.seq(), system)));
    see(
        "tagged",
        get(
            queries
                .eventsByTag("words", Offset.noOffset())
                .take(2)
                .map(EventEnvelope::event)
                .runWith(Sink.seq(), system)));
  }

  private void group(ActorSystem<?> system) throws Exception {
    Codec<String> utf8 = Codec.utf8();
    Group<String, String, String> group =
        Troupe.get(system).start(ReplicatedGroup.of("text", Text::new, utf8, utf8, utf8));
    see("written", reply(get(group.write("x"))), reply(get(group.read("", Duration.ofSeconds(1)))));
    GroupStatus status = get(group.status());
    see("voters", status.members().voters());
    see("destroyed", get(group.destroy()));
  }

  private static String reply(Outcome<String> outcome) {
    return outcome.match(Outcome.Committed::reply, Object::toString, Object::toString);
  }
}
