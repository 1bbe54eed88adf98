import io.troupe.sharding.*;
import io.troupe.testkit.multijvm.FreePorts;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Runs a daemon process, and backs up, exports, erases and imports an entity. */
public final class Operator extends Program {
  private static final EntityTypeKey<Notes.Add> TYPE =
      EntityTypeKey.create(Notes.Add.class, "Notes");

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
        """;
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "nodes",
            config(settings, FreePorts.take(1).get(0), directory.resolve("node")));
    try {
      operate(system, directory);
      daemon(system);
    } finally {
      stop(system);
    }
  }

  private void operate(ActorSystem<?> system, Path directory) throws Exception {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(
                TYPE, context -> new Notes(PersistenceId.of("Notes", context.getEntityId()))));
    see("entity", add(system, "a"));
    ShardingAdmin admin = ShardingAdmin.get(system);
    see("node", admin.self(), admin.liveness().isYes());
    see("drain", get(admin.drain(admin.self())).getClass().getSimpleName());

    URI target = Files.createDirectory(directory.resolve("backups")).toUri();
    see("backup", done(get(admin.backup(target, false, step -> {}))).number());
    see("entity", add(system, "b"));
    see("backup", done(get(admin.backup(target, false, step -> {}))).number());
    see("target", Backups.list(target, why -> {}).size(), Backups.verify(target, step -> {}));

    Path file = directory.resolve("export.jsonl");
    see("exported", done(get(admin.export(file, "Notes", step -> {}))).events());
    see("imported", done(get(admin.importFrom(file, step -> {}))).events());
    see("away", done(get(admin.erase("Notes", "anna", step -> {}))));
    see("entity", add(system, "c"));
  }

  private void daemon(ActorSystem<?> system) throws Exception {
    CompletableFuture<Integer> started = new CompletableFuture<>();
    ReplicatedDaemonProcess.get(system)
        .init(
            String.class,
            "worker",
            1,
            number -> {
              started.complete(number);
              return Behaviors.ignore();
            });
    see("worker", get(started));
  }

  private static String add(ActorSystem<?> system, String word) throws Exception {
    return get(
        ReplicatedSharding.get(system)
            .entityRefFor(TYPE, "anna")
            .<String>ask(replyTo -> new Notes.Add(word, replyTo), Duration.ofMinutes(1)));
  }

  private static <T> T done(AdminResult<T> result) {
    if (result instanceof AdminResult.Done<T> done) {
      return done.value();
    }
    throw new IllegalStateException(result.toString());
  }
}
