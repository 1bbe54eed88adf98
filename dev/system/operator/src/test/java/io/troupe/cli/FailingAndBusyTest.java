package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.TroupeManagement;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.sharding.ReplicatedSharding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code troupe entities --failing} and {@code troupe top}. */
@Tag("full")
class FailingAndBusyTest {

  private static final EntityTypeKey<Write> CART = EntityTypeKey.create(Write.class, "Cart");

  /** Cannot recover if its id begins with "bad". */
  private static final class Fragile extends Notebook {
    Fragile(String id) {
      super(
          "Cart|" + id,
          SupervisorStrategy.restartWithBackoff(Duration.ofHours(1), Duration.ofHours(1), 0)
              .withLoggingEnabled(false));
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              RecoveryCompleted.instance(),
              state -> {
                if (persistenceId().entityId().startsWith("bad")) {
                  throw new IllegalStateException("\u001b[2J" + "long ".repeat(1_000));
                }
              })
          .build();
    }
  }

  @Test
  void one_node_lists_the_entities_of_all_also_after_a_failover(@TempDir Path directory) {
    try (Rig cluster =
        Rig.of(3, directory)
            .onStart(node ->
                ReplicatedSharding.get(node)
                    .init(Entity.of(CART, it -> new Fragile(it.getEntityId()))))
            .start()) {
      ActorSystem<?> system = cluster.system("node-1");
      String at =
          "127.0.0.1:" + get(TroupeManagement.get(system).address()).orElseThrow().getPort();
      List<String> bad = IntStream.range(100, 250).mapToObj(i -> "bad " + i).toList();
      ReplicatedSharding sharding = ReplicatedSharding.get(system);
      Write look = new Write("", system.ignoreRef());
      Runnable load =
          () -> {
            bad.forEach(id -> sharding.entityRefFor(CART, id).tell(look));
            IntStream.range(0, 50).forEach(i -> sharding.entityRefFor(CART, "hot").tell(look));
          };
      system
          .scheduler()
          .scheduleWithFixedDelay(
              Duration.ZERO, Duration.ofMillis(500), load, system.executionContext());

      awaitListed(at, directory, bad);
      untilAsserted(() ->
          assertThat(Ran.at(at, "top", "--seconds", "1", "--limit", "1").done())
              .containsPattern("% +node-\\d +\\d +Cart +hot")
              .contains("The busiest shards")
              .doesNotContain("bad"));
      untilAsserted(() ->
          assertThat(Ran.at(at, "status").done()).contains("of type Cart").doesNotContain("bad 1"));
      untilAsserted(() -> Ran.at(at, "nodes", "can-stop", "node-2").done());
      cluster.kill("node-2");
      awaitListed(at, directory, bad);
      untilAsserted(() ->
          assertThat(Ran.at(at, "entities", "Item", "--failing").done())
              .contains("no entity is known to fail"));
    }
  }

  private static void awaitListed(String at, Path directory, List<String> ids) {
    untilAsserted(() -> {
      Path file = directory.resolve(UUID.randomUUID() + ".txt");
      assertThat(Ran.at(at, "entities", "Cart", "--failing", "--write-ids", file.toString()).done())
          .contains(
              "cannot recover: 150",
              "Cart bad 100: after event 0, on node-",
              "IllegalStateException: \\u001b[2J",
              "50 more");
      assertThat(file)
          .hasContent("persistence_id\n\"Cart|" + String.join("\"\n\"Cart|", ids) + "\"");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"'Smith, John'", "'Cart|a','b ','c\\nd','Total'"})
  void a_mend_gets_exactly_the_ids_that_were_written_and_no_file_is_replaced(
      String ids, @TempDir Path directory) {
    String file = directory.resolve("ids").toString();
    try (ScriptedServer server = new ScriptedServer()) {
      server
          .on(
              "/entities/failing",
              200,
              "{'entities': [{'id': %s}]}".formatted(ids.replace("','", "'}, {'id': '")))
          .on("/jobs", 200, "[]")
          .on("/mend/plan", 202, "{'id': 'j1', 'state': 'done', 'result': {}}");
      String[] command = {"entities", "Cart", "--failing", "--write-ids", file};

      Ran.at(server.address(), command).done();
      assertThat(Ran.at(server.address(), command).failed(2)).contains("exists");
      Ran.at(server.address(), "mend", "Cart", "--ids", file, "--undo", "--plan").done();

      assertThat(String.join("\n", server.requests()))
          .contains("\"ids\":[" + ids.replace('\'', '"') + "]");
    }
  }

  @Test
  void an_incomplete_answer_or_a_wrong_option_fails_the_command() {
    try (ScriptedServer server = new ScriptedServer()) {
      String at = server.address();
      server
          .on("/entities/failing", 200, "{'silentNodes': ['node-2']}")
          .on("/top", 200, "{'silentNodes': ['node-2']}");

      assertThat(Ran.at(at, "entities", "--failing").failed(1)).contains("node-2");
      assertThat(Ran.at(at, "top").failed(1)).contains("node-2");
      assertThat(Ran.at(at, "top", "--seconds", "0").failed(2)).contains("--seconds");
      assertThat(Ran.at(at, "entities").failed(2)).contains("TYPE");
      assertThat(Ran.at(at, "entities", "--limit", "5", "--failing", "Cart").failed(1))
          .contains("node-2");
      assertThat(server.requests())
          .contains(
              "GET /troupe/entities/failing?type=&limit=100",
              "GET /troupe/entities/failing?type=Cart&limit=5");
      assertThat(Ran.at(at, "entities", "--failing", "--write-ids", "ids").failed(2))
          .contains("TYPE");
    }
  }
}
