package io.troupe.sharding.recipes;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of docs/build/recipes.md that the shop and {@code BillingTest} do not have. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecipesTest {
  private static final String SETTINGS =
      """
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      pekko.persistence.journal.plugin = troupe.sharding.journal
      """;

  private TestCluster cluster;
  private ActorSystem<?> system;
  private Names names;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster =
        TestCluster.in(directory)
            .size(1)
            .at(Instant.parse("2030-01-01T09:00:00Z"))
            .settings(SETTINGS)
            .start();
    system = cluster.system("node-1");
    names = new Names(system);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void one_of_many_users_gets_a_name_and_frees_it_by_taking_another() {
    List<CompletionStage<Boolean>> claims =
        IntStream.range(0, 10)
            .mapToObj(i -> names.claim("key-" + i, "user-" + i, i % 2 == 0 ? "Anna" : "anna"))
            .toList();
    List<Integer> winners = IntStream.range(0, 10).filter(i -> get(claims.get(i))).boxed().toList();
    assertThat(winners).hasSize(1);
    String winner = "user-" + winners.get(0);
    assertThat(get(names.claim("key-" + winners.get(0), winner, "anna"))).as("a repeat").isTrue();
    cluster.timePasses(Duration.ZERO);

    assertThat(get(names.claim("rename", winner, "annie"))).isTrue();
    cluster.timePasses(Duration.ZERO);

    assertThat(get(names.claim("late", "user-10", "annie"))).isFalse();
    assertThat(get(names.claim("late", "user-10", "anna"))).isTrue();
  }

  private Source<String, NotUsed> serverSentEvents(String id, Optional<String> lastEventId) {
    long first = lastEventId.map(Long::parseLong).orElse(0L) + 1;
    return PersistenceQuery.get(system)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .eventsByPersistenceId(id, first, Long.MAX_VALUE)
        .map(it -> "id: " + it.sequenceNr() + "\ndata: " + toJson(it.event()))
        .keepAlive(Duration.ofSeconds(15), () -> ":")
        .map(message -> message + "\n\n");
  }

  private static String toJson(Object event) {
    Names.Renamed renamed = (Names.Renamed) event;
    return "{\"old\":\"%s\",\"name\":\"%s\"}".formatted(renamed.old(), renamed.name());
  }

  private SinkQueueWithCancel<String> connect(Optional<String> lastEventId) {
    return serverSentEvents("User|ben", lastEventId)
        .filter(message -> !message.startsWith(":"))
        .runWith(Sink.queue(), system);
  }

  @Test
  void a_browser_gets_each_event_once_although_it_connects_again() {
    SinkQueueWithCancel<String> browser = connect(Optional.empty());
    get(names.claim("first", "ben", "ben"));
    assertThat(get(browser.pull())).hasValue("id: 1\ndata: {\"old\":\"\",\"name\":\"ben\"}\n\n");
    browser.cancel();
    get(names.claim("second", "ben", "benny"));

    browser = connect(Optional.of("1"));

    assertThat(get(browser.pull()))
        .hasValue("id: 2\ndata: {\"old\":\"ben\",\"name\":\"benny\"}\n\n");
    browser.cancel();
  }

  @Test
  void one_node_without_a_cluster_keeps_its_data_through_a_restart(@TempDir Path directory) {
    String laptop =
        """
        pekko.actor.provider = local
        troupe {
          node-id = laptop
          data-dir = "target/data"
          sharding { founding-nodes = [laptop], replicas = 1, shards = 3 }
        }
        """
            .replace("target/data", directory.toString().replace('\\', '/'));

    assertThat(claimInNewSystem(laptop, "first")).isTrue();
    assertThat(claimInNewSystem(laptop, "second")).isFalse();
  }

  private static boolean claimInNewSystem(String settings, String user) {
    ActorSystem<Void> node =
        ActorSystem.create(
            Behaviors.empty(),
            "laptop",
            ConfigFactory.load(ConfigFactory.parseString(SETTINGS + settings)));
    try {
      return get(new Names(node).claim(user, user, "cleo"));
    } finally {
      node.terminate();
      get(node.getWhenTerminated());
    }
  }
}
