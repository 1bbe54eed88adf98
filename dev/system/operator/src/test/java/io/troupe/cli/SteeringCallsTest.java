package io.troupe.cli;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static java.time.Duration.ofHours;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.management.Logged;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator sees and steers calls, whose provider fails for each card that is "bad". */
@Tag("full")
class SteeringCallsTest {
  private static final String TOKEN = "the-token-of-this-test";
  private static final DurableCall<String, String> CHARGE =
      DurableCall.of("charge", String.class, String.class);
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Order");
  private static final DurableEffects<String, String, String> WITHOUT_OUTCOMES =
      DurableEffects.ofEvents(TYPE, String.class, String.class)
          .on(
              String.class,
              (state, event, out) -> {
                if (event.startsWith("card ")) {
                  out.call(CHARGE, event);
                }
              });
  private static final DurableEffects<String, String, String> EFFECTS =
      WITHOUT_OUTCOMES.onResult(
          CHARGE,
          (card, result) -> result + " " + card,
          (card, failure) -> failure.effect() + " " + card + ": " + failure.message());

  private final Entity<String, ?> orders = Entity.of(TYPE, it -> new Order(it.getEntityId()));
  private final List<String> attempts = new CopyOnWriteArrayList<>();
  private final List<String> outcomes = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> slowAnswer = new CompletableFuture<>();
  private volatile boolean isMended;
  private @TempDir Path directory;
  private int port;
  private Rig node;

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void calls_are_listed_counted_retried_failed_and_paused() {
    start("");
    awaitMetrics("calls_waiting 0"); // the meters count from here on
    List.of("a", "b", "c").forEach(id -> tell(id, "card bad " + id));
    awaitOutput("deliveries --call charge --cause 500", "3 shown", "call charge");
    awaitOutput("status", "a call of the kind charge has been due");
    assertThat(run("deliveries --kind timer").done()).contains("no outbox message or timer");
    assertThat(run("deliveries --call mail").done()).contains("no outbox message or timer");

    assertThat(run("calls retry --sender Order|a").done()).contains("retried 1 of: charge calls");
    awaitOutput("deliveries --sender Order|a", "failures: 2");
    assertThat(run("calls pause charg").failed(1)).contains("The kinds are [charge]");
    assertThat(run("calls pause").failed(2)).contains("--all");
    run("calls pause charge").done();
    awaitOutput("status", "calls of charge are paused");
    tell("d", "card good");
    awaitMetrics("calls_waiting 4", "calls_failing 3", "calls_paused 1", "call_failures_total 4");
    assertThat(metrics()).containsPattern("troupe_timers_waiting\\S* 0");
    assertThat(run("calls retry --kind call").failed(1)).contains("paused");
    assertThat(get(admin().retryCalls("charge"))).asString().contains("resume it first");

    String fail = "calls fail Order a " + waiting("a").get(0).number();
    assertThat(run(fail).failed(2)).contains("--yes");
    assertThat(run("calls fail --yes").failed(2)).contains("give either");
    assertThat(run("calls fail --kind timer --yes").failed(2)).contains("is for calls");
    run(fail + " --yes").done();
    untilAsserted(() -> assertThat(outcomes).hasSize(1));
    assertThat(outcomes.get(0)).contains("UNKNOWN card bad a", "an operator has failed it");
    assertThat(run(fail + " --yes").failed(1)).contains("It may have ended");
    assertThat(attempts).hasSize(4);

    isMended = true;
    run("calls resume charge").done();
    untilAsserted(() -> assertThat(outcomes).contains("paid card good"));
    awaitMetrics("calls_waiting 2");
    assertThat(done(admin().retryCalls("charge"))).isEqualTo(2);
    awaitMetrics("calls_waiting 0", "calls_paused 0", "calls_given_up_total 1");
    assertThat(outcomes).hasSize(4).contains("paid card bad b", "paid card bad c");
    assertThat(Logged.audit("node-1", "\"pause-calls\"", "\"done\"", "charge")).hasSize(1);
    assertThat(Logged.audit("node-1", "\"fail-calls\"", "\"done\""))
        .singleElement()
        .asString()
        .doesNotContain("Order|");
  }

  @Test
  void a_young_call_that_has_not_failed_is_listed_on_request() {
    start("troupe.sharding.entities.overdue-after = 1h");
    tell("a", "card slow");
    until("the call waits", () -> waiting("a"), it -> it.size() == 1);

    assertThat(run("deliveries").done()).contains("no outbox message or timer");
    assertThat(run("deliveries --all").done()).contains("that wait: 1 shown", "call charge");
    assertThat(run("deliveries --all --call charge").done()).contains("1 shown");
    assertThat(run("deliveries --all --kind timer").done())
        .contains("no outbox message, timer or call");
    slowAnswer.complete("paid");
    awaitOutput("deliveries --all", "no outbox message, timer or call waits");
  }

  /** Leaves a backup and an export in which the call for "card good" waits. */
  private void saveWaitingCall() {
    start("");
    done(admin().pauseAllCalls());
    tell("a", "card good");
    until("the call waits", () -> waiting("a"), it -> it.size() == 1);
    done(admin().backup(backups(), true, progress -> {}));
    done(admin().export(directory.resolve("all.jsonl"), progress -> {}));
  }

  private void startAnother(boolean awaitsRestore) {
    node.close();
    start(awaitsRestore ? "troupe.sharding.bootstrap = command" : "");
  }

  @Test
  void a_restored_store_calls_nobody_and_is_critical_until_its_calls_are_resumed() {
    saveWaitingCall();
    startAnother(/* awaitsRestore= */ true);
    CompletableFuture<Boolean> isLoading = new CompletableFuture<>();
    CompletableFuture<Boolean> isKilled = new CompletableFuture<>();
    Consumer<Progress> waitsForKill =
        now -> {
          if (now.step().equals("loading records")) {
            isLoading.complete(true);
            isKilled.join();
          }
        };
    var _ = admin().restore(backups(), waitsForKill);
    until("the restore loads", isLoading::isDone, it -> it);
    node.kill("node-1");
    isKilled.complete(true);
    node.startUnready("node-1");
    until("the management port", () -> run("status"), ran -> ran.exitCode() == 0);

    String output = run("backup restore " + backups()).done();

    until(
        "a pause or a call",
        () -> attempts + run("status").out(),
        it -> it.matches("(?s).*(paused|card good).*"));
    assertThat(attempts).isEmpty();
    assertThat(output).contains("troupe calls resume --all");
    awaitOutput("deliveries", "call charge"); // it has waited for over a second
    assertThat(attempts).isEmpty();
    until("health is critical", this::criticalCodes, List.of("restored-calls-paused")::equals);

    run("calls resume charge").done();
    untilAsserted(() -> assertThat(outcomes).containsExactly("paid card good"));
    until("no kind is held back", this::criticalCodes, List::isEmpty);
    assertThat(run("calls pause charg").failed(1)).contains("The kinds are [charge]");
  }

  private List<String> criticalCodes() {
    return admin().health().orElseThrow().findings().stream()
        .filter(finding -> finding.severity() == Finding.Severity.CRITICAL)
        .map(Finding::code)
        .toList();
  }

  @Test
  void a_refused_restore_pauses_nothing() {
    saveWaitingCall();
    done(admin().resumeAllCalls());

    assertThat(run("backup restore " + backups()).failed(1)).contains("not empty");

    tell("b", "card other");
    untilAsserted(() -> assertThat(outcomes).hasSize(2));
  }

  @Test
  void an_import_that_can_make_calls_must_be_told_whether_to_pause_them() {
    saveWaitingCall();
    String load = "import " + directory + "/all.jsonl";
    startAnother(/* awaitsRestore= */ false);

    assertThat(run(load).failed(1)).contains("--pause-calls", "--allow-calls");
    assertThat(waiting("a")).isEmpty();
    run(load + " --pause-calls --allow-calls").failed(2);

    run(load + " --pause-calls").done();
    awaitOutput("deliveries", "call charge"); // it has waited for over a second
    awaitOutput("status", "all calls are paused");
    assertThat(attempts).isEmpty();

    startAnother(/* awaitsRestore= */ false);
    run(load + " --allow-calls").done();
    untilAsserted(() -> assertThat(outcomes).containsExactly("paid card good"));
  }

  @Test
  void a_rehearsal_and_the_plan_of_a_mend_name_calls() throws IOException {
    start("");
    tell("a", "card first");
    untilAsserted(() -> assertThat(outcomes).hasSize(1));
    tell("a", "card second");
    untilAsserted(() -> assertThat(outcomes).hasSize(2));
    tell("a", "card bad");
    awaitOutput("deliveries", "500");

    awaitOutput("mend Order a --to-event 1 --keep-timers --plan", "which still waits");
    assertThat(done(admin().planMend(Mend.toEvent("Order", 1), List.of("a"), now -> {})).refused())
        .hasEntrySatisfying("a", why -> assertThat(why).contains("its call charge (number"));
    Mend.Plan plan =
        done(admin().planMend(Mend.toEvent("Order", 1).keepingTimers(), List.of("a"), now -> {}));
    assertThat(plan.changes().get(0).notes())
        .hasSize(5)
        .anyMatch(it -> it.matches("event 1 has the call charge, .*not come again.*first.*"))
        .anyMatch(it -> it.matches("event 3 has the call charge, .*has been made.*second.*"))
        .anyMatch(it -> it.matches("event 5 has the call charge, which still waits.*bad.*"))
        .anyMatch(it -> it.startsWith("its call charge still waits"));

    done(admin().pauseAllCalls());
    tell("b", "card late");
    tell("b", "note");
    awaitOutput("entity Order b", "note");
    done(admin().resumeAllCalls());
    untilAsserted(() -> assertThat(outcomes).contains("paid card late"));
    plan = done(admin().planMend(Mend.toEvent("Order", 2), List.of("b"), now -> {}));
    assertThat(plan.changes().get(0).notes())
        .anyMatch(it -> it.matches("event 1 has the call charge, .*not come again.*late.*"));

    done(admin().backup(backups(), true, progress -> {}));
    ReleaseRehearsal release = ReleaseRehearsal.of(backups(), ConfigFactory.load());
    assertThat(findings(release.withEntity(orders, EFFECTS).withCalls(CHARGE))).isEmpty();
    assertThat(findings(release.withEntity(orders, WITHOUT_OUTCOMES).withCalls()))
        .contains("does not serve it", "has no onResult for it");
    DurableCall<Long, String> changed = DurableCall.of("charge", Long.class, String.class);
    assertThat(findings(release.withEntity(orders, EFFECTS).withCalls(changed)))
        .contains("takes only java.lang.Long");
  }

  private static String findings(ReleaseRehearsal rehearsal) throws IOException {
    return String.join(
        "\n", rehearsal.run(progress -> {}).findings().stream().map(Object::toString).toList());
  }

  private URI backups() {
    return directory.resolve("backups").toUri();
  }

  private void start(String settings) {
    port = FreePorts.take(1).get(0);
    node =
        Rig.of(1)
            .settings(NodeSettings.NO_NETWORK)
            .settings(
                """
                troupe.sharding { shards = 2, entities.overdue-after = 1s }
                pekko.management.http.port = %d
                troupe.management { token = %s, locations = ["%s"] }
                """
                    .formatted(port, TOKEN, directory.toUri()))
            .settings(settings)
            .onStart(this::start)
            .startUnready();
    until(
        "the management port",
        () -> run("status"),
        ran -> ran.exitCode() == 0 || ran.err().contains("troupe init"));
  }

  private void start(ActorSystem<?> system) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.serve(
        CHARGE,
        (card, key) -> {
          attempts.add(card);
          if (card.contains("slow")) {
            return slowAnswer;
          }
          return card.contains("bad") && !isMended
              ? failedFuture(new IOException("500"))
              : completedFuture("paid");
        },
        CallPolicy.backoff(ofHours(1), ofHours(1)));
    sharding.init(orders, EFFECTS);
  }

  private void tell(String id, String command) {
    ReplicatedSharding.get(node.system()).entityRefOnce(TYPE, id).tell(command);
  }

  private List<StoredDelivery> waiting(String id) {
    EntityReader reader = EntityReader.of(node.system(), "Order|" + id).orElseThrow();
    return get(reader.deliveries(Optional.empty(), 9)).items();
  }

  private Ran run(String command) {
    return Ran.of(
        Map.of("TROUPE_AT", "127.0.0.1:" + port, "TROUPE_TOKEN", TOKEN), command.split(" "));
  }

  private void awaitOutput(String command, String... parts) {
    untilAsserted(() -> {
      Ran ran = run(command);
      assertThat(ran.out() + ran.err()).contains(parts);
    });
  }

  private String metrics() {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
            .header("Authorization", "Bearer " + TOKEN)
            .build();
    return get(HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()))
        .body();
  }

  /** Each is the name of a metric of the kind "charge", and its value. */
  private void awaitMetrics(String... expected) {
    for (String metric : expected) {
      String line = "troupe_" + metric.replace(" ", "\\{kind=\"charge\"\\S* ") + "\\.0\n";
      untilAsserted(() -> assertThat(metrics()).containsPattern(line));
    }
  }

  private ShardingAdmin admin() {
    return ShardingAdmin.get(node.system());
  }

  /** Stores each command. Its state is its last one. */
  private final class Order extends EventSourcedBehavior<String, String, String> {
    private Order(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) ->
          command.startsWith("card ")
              ? Effect().persist(command)
              : Effect().persist(command).thenRun(() -> outcomes.add(command));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> event;
    }
  }
}
