package io.troupe.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Outcome.Reason;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose journal fails claims nothing, says why, and begins again from the journal. */
class SynodJournalTest {
  private static final String CONFIG =
      """
      pekko.actor.provider = local
      troupe { node-id = node-1, data-dir = "%s", paxos.request-timeout = 60s }
      troupe.log.journal-plugin-id = broken
      broken { class = "io.troupe.actors.internal.paxos.BrokenJournal", replay-filter.mode = fail }
      troupe.synods.seats.members = [node-1]
      """;

  @TempDir Path directory;

  @Test
  void whoever_waits_is_told_and_the_role_starts_again() {
    ActorTestKit kit =
        ActorTestKit.create(
            "test", ConfigFactory.load(ConfigFactory.parseString(CONFIG.formatted(directory))));
    try {
      // The acceptor fails as well, and only the first of the two failures is logged as an error.
      Synod<String> synod =
          LoggingTestKit.error("synod seats: the journal could not write event 1")
              .withMessageRegex("the (proposer|acceptor) starts again from its journal")
              .withCheckExcess(false)
              .expect(
                  kit.system(),
                  () -> {
                    Synod<String> started =
                        Troupe.get(kit.system()).synod(SynodSpec.of("seats", Codec.utf8()));
                    assertThat(started.propose("12A").toCompletableFuture().join())
                        .isEqualTo(new Decision.Unknown<String>("the proposer stopped"));
                    return started;
                  });

      kit.createTestProbe()
          .awaitAssert(
              Duration.ofSeconds(30),
              () ->
                  assertThat(synod.propose("12B").toCompletableFuture().join())
                      .isInstanceOfSatisfying(
                          Decision.Rejected.class,
                          rejected -> assertThat(rejected.reason()).isEqualTo(Reason.STOPPED)));
      assertThat(synod.failure().toCompletableFuture()).isNotDone();
    } finally {
      kit.shutdownTestKit();
    }
  }
}
