import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ExportedTables;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Limits the attempts of calls, relies on the cancellation of their stages, and exports tables. */
public final class Limiting extends Program {
  private static final EntityTypeKey<Notes.Add> TYPE =
      EntityTypeKey.create(Notes.Add.class, "Notes");
  private static final DurableCall<String, String> HOOK =
      DurableCall.of("hook", String.class, String.class).groupedBy(id -> "tenant");
  private static final DurableCall<String, String> SLOW =
      DurableCall.of("slow", String.class, String.class);
  private static final String SETTINGS =
      """
      pekko.actor.provider = local
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      """;

  private final AtomicInteger attempts = new AtomicInteger();
  private final CompletableFuture<String> neverAnswered = new CompletableFuture<>();

  @Override
  void run(Path directory) throws Exception {
    try (TestCluster cluster =
        TestCluster.in(directory.resolve("nodes"))
            .size(1)
            .at(Instant.parse("2030-01-31T09:00:00Z"))
            .settings(SETTINGS)
            .onStart(this::start)
            .start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ask(system, "anna", "hook");
      cluster.timePasses(Duration.ofHours(1));
      see("attempts", attempts.get(), ask(system, "anna", "."));

      ask(system, "ben", "slow");
      cluster.timePasses(Duration.ofHours(1));
      String end = get(neverAnswered.handle((result, failure) -> failure.getClass().getName()));
      see("stage", end);

      ShardingAdmin admin = ShardingAdmin.get(system);
      Path tables = directory.resolve("tables");
      ExportedTables exported = done(admin.exportTables(tables, "Notes", "anna", step -> {}));
      see("tables", exported.events(), exported.states(), exported.gaps());
      for (String file : List.of("Notes.events.jsonl", "Notes.states.jsonl")) {
        String line = Files.readAllLines(tables.resolve(file)).get(0);
        see(
            file,
            List.of("type", "id", "sequenceNr", "time", "tags", "class", "event", "state", "gap")
                .stream()
                .filter(column -> line.contains('"' + column + "\":"))
                .toList());
      }
    }
  }

  private void start(ActorSystem<?> system) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    CallPolicy policy = CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    sharding.serve(HOOK, this::fail, policy.perSecond(50).maxAttempts(3));
    sharding.serve(
        SLOW, (id, key) -> neverAnswered, policy.timeout(Duration.ofSeconds(1)).maxAttempts(1));
    sharding.init(
        Entity.of(TYPE, it -> new Notes(PersistenceId.of("Notes", it.getEntityId()))),
        DurableEffects.ofEvents(TYPE, String.class, String.class)
            .on(
                String.class,
                (state, word, out) -> {
                  if (word.equals("hook") || word.equals("slow")) {
                    out.call(word.equals("hook") ? HOOK : SLOW, out.entityId());
                  }
                })
            .onResult(
                HOOK,
                (id, result) -> new Notes.Add(" " + result, system.ignoreRef()),
                (id, failure) -> new Notes.Add(" " + failure.effect(), system.ignoreRef())));
  }

  private CompletionStage<String> fail(String id, String key) {
    attempts.incrementAndGet();
    return CompletableFuture.failedFuture(new IllegalStateException("down"));
  }

  private static String ask(ActorSystem<?> system, String id, String word) throws Exception {
    return get(
        ReplicatedSharding.get(system)
            .entityRefOnce(TYPE, id)
            .<String>ask(to -> new Notes.Add(word, to), Duration.ofMinutes(1)));
  }

  private static <T> T done(CompletionStage<AdminResult<T>> asked) throws Exception {
    return ((AdminResult.Done<T>) get(asked)).value();
  }
}
