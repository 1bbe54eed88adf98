import io.troupe.actors.Troupe;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Makes calls and steers them, counts a view, and mends, under the clock of a test. */
public final class Calling extends Program {
  private static final EntityTypeKey<Notes.Add> TYPE =
      EntityTypeKey.create(Notes.Add.class, "Notes");
  private static final DurableCall<String, String> CHARGE =
      DurableCall.of("charge", String.class, String.class);
  private static final View<String> STATES = View.of("states", String.class);
  private static final String SETTINGS =
      """
      pekko.actor.provider = local
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      """;

  private final List<String> keysOfBusy = new CopyOnWriteArrayList<>();

  @Override
  void run(Path directory) throws Exception {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(1)
            .at(Instant.parse("2030-01-31T09:00:00Z"))
            .settings(SETTINGS)
            .onStart(this::start)
            .start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      for (String id : List.of("good", "declined", "busy")) {
        pay(system, id);
      }
      cluster.timePasses(Duration.ofMinutes(1));
      see("after a minute", states(system));

      see("retried", done(admin.retryCalls(CHARGE.name())));
      cluster.timePasses(Duration.ofDays(2));
      see("given up", states(system));
      see("attempts and their keys", keysOfBusy.size(), Set.copyOf(keysOfBusy).size());
      see("clock", Troupe.get(system).clock().instant());

      done(admin.pauseCalls(CHARGE.name()));
      pay(system, "paused");
      cluster.timePasses(Duration.ofMinutes(1));
      see("paused", states(system));
      done(admin.resumeCalls(CHARGE.name()));
      cluster.timePasses(Duration.ofMinutes(1));
      see("resumed", states(system));

      Mend mend = Mend.toEvent("Notes", 1);
      Mend.Plan plan = done(admin.planMend(mend, List.of("declined"), step -> {}));
      see("mended", done(admin.mend(mend, plan.versions(), step -> {})).mended());
      cluster.timePasses(Duration.ZERO);
      see("rows", get(Views.get(system).count(STATES.all())), states(system));
      Mend.Findings found = done(admin.findFailing("Notes", Optional.empty(), step -> {}));
      see("failing", found.tried(), found.failing());
    }
  }

  private void start(ActorSystem<?> system) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.serve(
        CHARGE,
        this::charge,
        CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofHours(1))
            .giveUpAfter(Duration.ofDays(1)));
    sharding.init(
        Entity.of(TYPE, it -> new Notes(PersistenceId.of("Notes", it.getEntityId()))),
        DurableEffects.ofEvents(TYPE, String.class, String.class)
            .on(
                String.class,
                (state, word, out) -> {
                  if (word.equals("pay")) {
                    out.call(CHARGE, out.entityId());
                  }
                })
            .onResult(
                CHARGE,
                (id, result) -> new Notes.Add(" " + result, system.ignoreRef()),
                (id, failure) -> new Notes.Add(" " + failure.effect(), system.ignoreRef()))
            .view(STATES, (state, rows) -> rows.put(ViewKey.of(true), state)));
  }

  private CompletionStage<String> charge(String id, String key) {
    if (id.equals("declined")) {
      throw new DurableCall.FinalFailure("declined");
    } else if (id.equals("busy")) {
      keysOfBusy.add(key);
      throw new DurableCall.RetryAfter(Duration.ofHours(10), "busy");
    }
    return CompletableFuture.completedFuture("paid");
  }

  private static void pay(ActorSystem<?> system, String id) throws Exception {
    get(
        ReplicatedSharding.get(system)
            .entityRefOnce(TYPE, id)
            .<String>ask(to -> new Notes.Add("pay", to), Duration.ofMinutes(1)));
  }

  private static List<String> states(ActorSystem<?> system) throws Exception {
    return get(Views.get(system).read(STATES.all())).rows().stream()
        .map(row -> row.entityId() + ": " + row.value())
        .sorted()
        .toList();
  }

  private static <T> T done(CompletionStage<AdminResult<T>> asked) throws Exception {
    return ((AdminResult.Done<T>) get(asked)).value();
  }
}
