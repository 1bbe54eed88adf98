package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.RandomText;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.Waiting;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** Events of 10 KB that one node of a {@link BridgedCluster} writes, and another one projects. */
final class Ballast {
  /** The setting that says how much is written each time. */
  static final String MEGABYTES = "test.ballast-megabytes";

  static final String WRITER = HistoryNodes.FOUNDERS.get(0);
  static final String READER = HistoryNodes.FOUNDERS.get(2);

  private static final int EVENT_BYTES = 10_000;
  private static final int EVENTS_IN_MEGABYTE = 100;

  /** Too few for a snapshot. */
  private static final int EVENTS_OF_ENTITY = 5;

  private Ballast() {}

  /** Has the writer write, and returns when it has. */
  static void demand(Path directory) {
    Path demand = directory.resolve("ballast");
    assertThat(demand.toFile().mkdir()).isTrue();
    Waiting.until(
        "the ballast is written",
        BridgedCluster.PATIENCE,
        () -> Optional.of(demand).filter(Files::notExists));
  }

  /** Runs in the writer's JVM, until that ends. */
  static void writeOnDemand(ActorSystem<?> system, Path directory) {
    File demand = directory.resolve("ballast").toFile();
    while (true) {
      if (demand.exists()) {
        for (int left = system.settings().config().getInt(MEGABYTES); left > 0; left--) {
          writeMegabyte(ReplicatedSharding.get(system));
        }
        demand.delete();
      }
      Waiting.pause(Duration.ofMillis(200).toNanos());
    }
  }

  private static void writeMegabyte(ReplicatedSharding sharding) {
    List<EntityRef<Message.Command>> entities =
        Stream.generate(() -> sharding.entityRefFor(RegisterEntity.TYPE, "" + UUID.randomUUID()))
            .limit(EVENTS_IN_MEGABYTE / EVENTS_OF_ENTITY)
            .toList();
    List<CompletionStage<Message.Answer>> answers = new ArrayList<>();
    for (EntityRef<Message.Command> entity : entities) {
      for (int event = 0; event < EVENTS_OF_ENTITY; event++) {
        String value = RandomText.of(EVENT_BYTES);
        answers.add(entity.ask(to -> new Message.Put(value, to), BridgedCluster.PATIENCE));
      }
    }
    answers.forEach(answer -> answer.toCompletableFuture().join());
  }
}
