package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.samples.Notebook;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.junit.jupiter.api.Test;

/** What unit tests of applications do: they set the plugins, and nothing else. */
class LocalActorSystemTest {
  @Test
  void an_actor_system_that_only_names_the_plugins_keeps_all_in_a_directory_that_goes_with_it()
      throws Exception {
    ActorSystem<Notebook.Write> system =
        ActorSystem.create(
            new Notebook("a"),
            "unit-test",
            ConfigFactory.parseString(
                    """
                    pekko.persistence.journal.plugin = troupe.sharding.journal
                    pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
                    """)
                .withFallback(ConfigFactory.load()));

    String lines =
        get(
            AskPattern.ask(
                system,
                (ActorRef<String> replyTo) -> new Notebook.Write(List.of("one", "two"), replyTo),
                Duration.ofSeconds(20),
                system.scheduler()));
    Path directory = ReplicaHost.get(system).directory("shards").getParent();

    assertThat(lines).isEqualTo("onetwo");
    assertThat(directory).isNotEmptyDirectory();
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(2, TimeUnit.MINUTES);
    assertThat(directory).doesNotExist();
  }
}
