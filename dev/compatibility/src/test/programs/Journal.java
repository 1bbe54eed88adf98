import com.typesafe.config.Config;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.leveldb.*;
import io.troupe.persistence.migration.Migration;
import io.troupe.persistence.plugin.ScalaReadJournal;
import io.troupe.persistence.plugin.ScalaStateStore;
import io.troupe.persistence.tools.JournalFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Sink;
import scala.jdk.javaapi.FutureConverters;

/** Moves from Pekko's LevelDB plugin to the journal, uses it, and runs the tools on it. */
public final class Journal extends Program {
  private static final String PLUGINS = "troupe.persistence.leveldb.";

  @Override
  void run(Path directory) throws Exception {
    String settings =
        """
        pekko.persistence.journal.plugin = %s
        pekko.persistence.journal.leveldb { dir = "%2$s/stock", native = off }
        pekko.persistence.snapshot-store.plugin = troupe.persistence.leveldb.snapshot-store
        troupe.persistence.leveldb.journal.dir = "%2$s/journal"
        troupe.persistence.leveldb.snapshot-store.dir = "%2$s/snapshots"
        """;
    ActorSystem<Notes.Add> stock =
        start(config(settings, "pekko.persistence.journal.leveldb", directory));
    see("stock", Notes.add(stock, "a"), Notes.add(stock, "b"));
    stop(stock);
    ProgressListener progress = (done, total) -> {};
    Path journal = directory.resolve("journal");
    see("migrated", Migration.run(directory.resolve("stock"), journal, progress));

    Config config = config(settings, PLUGINS + "journal", directory);
    LeveldbJournal.open(config, PLUGINS + "journal").close();
    ActorSystem<Notes.Add> system = start(config);
    see("journal", Notes.add(system, "c"));
    useFromScala(system);
    see("backup", JournalFiles.backup(journal, directory.resolve("backup"), progress) > 0);
    stop(system);

    ByteArrayOutputStream exported = new ByteArrayOutputStream();
    try (JournalFiles files = JournalFiles.open(directory.resolve("backup"))) {
      see("files", files.statistics(progress), files.stateStatistics(), files.verify(progress));
      see("exported", files.exportTo(exported, progress));
    }
    Path copy = directory.resolve("copy");
    see(
        "imported",
        JournalFiles.importFrom(new ByteArrayInputStream(exported.toByteArray()), copy, progress));
    try (JournalFiles files = JournalFiles.open(copy)) {
      files.dump(
          "notes",
          2,
          3,
          event ->
              see(
                  "dumped",
                  event.sequenceNr(),
                  event.tags(),
                  StandardCharsets.UTF_8.decode(event.bytes())));
    }
  }

  private static ActorSystem<Notes.Add> start(Config config) {
    return ActorSystem.create(new Notes(PersistenceId.ofUniqueId("notes")), "notes", config);
  }

  private void useFromScala(ActorSystem<?> system) throws Exception {
    ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
    Config config = system.settings().config();
    ScalaReadJournal queries =
        new LeveldbReadJournalProvider(classic, config.getConfig(PLUGINS + "query"))
            .scaladslReadJournal();
    see(
        "tagged",
        get(
            queries
                .currentEventsByTag("words", Offset.noOffset())
                .asJava()
                .map(EventEnvelope::event)
                .runWith(Sink.seq(), system)));
    String path = PLUGINS + "durable-state";
    ScalaStateStore states =
        new LeveldbStateStoreProvider(classic, config.getConfig(path), path)
            .scaladslDurableStateStore();
    get(FutureConverters.asJava(states.upsertObject("state", 1, "value", "")));
    see("state", get(FutureConverters.asJava(states.getObject("state"))));
  }
}
