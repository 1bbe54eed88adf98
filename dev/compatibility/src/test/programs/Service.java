import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ReplicatedSingleton;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Asks with keys, reads a view and runs a singleton, on a cluster of the test kit. */
public final class Service extends Program {
  private static final EntityTypeKey<Notes.Add> TYPE =
      EntityTypeKey.create(Notes.Add.class, "Notes");
  private static final View<String> WORDS = View.of("words", String.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String SETTINGS =
      """
      pekko.actor.provider = local
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      """;

  @Override
  void run(Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.in(directory).size(1).settings(SETTINGS).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ReplicatedSharding.get(system)
          .init(
              Entity.of(TYPE, it -> new Notes(PersistenceId.of("Notes", it.getEntityId()))),
              DurableEffects.ofEvents(TYPE, String.class, String.class)
                  .view(WORDS, (words, rows) -> rows.put(ViewKey.of(words.length()), words)));
      get(Views.get(system).whenReady(WORDS, step -> {}));
      see("first", add(system, "k1", "a"), add(system, "k2", "b"));
      see("repeat", add(system, "k1", "a"));
      see("another command", add(system, "k1", "c"));
      get(Views.get(system).read(WORDS.all()))
          .rows()
          .forEach(row -> see("row", row.entityId(), row.value()));
      ActorRef<Notes.Add> one =
          ReplicatedSingleton.get(system)
              .init(SingletonActor.of(new Notes(PersistenceId.ofUniqueId("one")), "one"));
      see(
          "singleton",
          get(
              AskPattern.<Notes.Add, String>ask(
                  one, to -> new Notes.Add("x", to), TIMEOUT, system.scheduler())));
    }
  }

  private static String add(ActorSystem<?> system, String key, String word) throws Exception {
    try {
      return get(
          ReplicatedSharding.get(system)
              .entityRefOnce(TYPE, "anna", key)
              .<String>ask(to -> new Notes.Add(word, to), TIMEOUT));
    } catch (ExecutionException failed) {
      return failed.getCause().getClass().getSimpleName();
    }
  }
}
