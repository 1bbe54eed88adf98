import io.troupe.sharding.AdminResult;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.Backups;
import io.troupe.sharding.CommandComparison;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Asks with fingerprints, mends, and rehearses an encrypted backup, of a node on RocksDB. */
public final class Mending extends Program {
  private static final EntityTypeKey<Notes.Add> TYPE =
      EntityTypeKey.create(Notes.Add.class, "Notes");
  private static final Entity<Notes.Add, ?> NOTES =
      Entity.of(TYPE, it -> new Notes(PersistenceId.of("Notes", it.getEntityId())));
  private static final String SETTINGS =
      """
      pekko.actor.provider = local
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      troupe.sharding { state.engine = rocksdb, backup.key-file = "%s" }
      """;

  @Override
  void run(Path directory) throws Exception {
    Path keys = directory.resolve("keys.json");
    Backups.createKeyFile(keys);
    URI target = Files.createDirectory(directory.resolve("backups")).toUri();
    try (TestCluster cluster =
        TestCluster.in(directory).size(1).settings(SETTINGS.formatted(keys)).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ReplicatedSharding.get(system).init(NOTES, DurableEffects.none(TYPE));
      ShardingAdmin admin = ShardingAdmin.get(system);
      Waiting.until(
          "mends are possible",
          () ->
              Waiting.get(admin.planMend(Mend.undo("Notes"), List.of("anna"), step -> {}))
                  instanceof AdminResult.Done);

      see("first", add(system, "k1", "one", "a"), add(system, "k2", "two", "bad"));
      see("the same fingerprint", add(system, "k1", "one", "other"));
      see("another fingerprint", add(system, "k1", "three", "a"));

      Mend mend = Mend.toEvent("Notes", 1);
      Mend.Plan plan = done(admin.planMend(mend, List.of("anna", "nobody"), step -> {}));
      plan.changes().forEach(it -> see("plan", it.id(), it.before(), it.after()));
      see("refused", plan.refused().keySet());
      see(
          "mended",
          done(admin.onBehalfOf("ada", () -> admin.mend(mend, plan.versions(), step -> {})))
              .mended());
      see("afterwards", add(system, "k3", "three", "c"));
      see("too many replicas", get(admin.setReplicas(5, step -> {})) instanceof AdminResult.Done);
      done(admin.backup(target, true, step -> {}));
    }
    see("backups with the key", Backups.list(target, keys, why -> {}).size());
    see("backups without the key", Backups.list(target, why -> {}).size());
    see("problems", Backups.verify(target, keys, step -> {}));
    ReleaseRehearsal.Result rehearsed =
        ReleaseRehearsal.of(target, config(SETTINGS, keys))
            .withEntity(NOTES, DurableEffects.none(TYPE))
            .run(step -> {});
    see("rehearsal", rehearsed.passes(), rehearsed.entities(), rehearsed.replies());
  }

  private static <T> T done(CompletionStage<AdminResult<T>> asked) throws Exception {
    return ((AdminResult.Done<T>) get(asked)).value();
  }

  private static Object add(ActorSystem<?> system, String key, String fingerprint, String word)
      throws Exception {
    try {
      return get(
          ReplicatedSharding.get(system)
              .entityRefOnce(TYPE, "anna", key, CommandComparison.byFingerprint(fingerprint))
              .<String>ask(to -> new Notes.Add(word, to), Duration.ofMinutes(1)));
    } catch (ExecutionException failed) {
      return AskFailure.of(failed).repeat();
    }
  }
}
