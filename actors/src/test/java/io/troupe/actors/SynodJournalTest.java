package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Outcome.Reason;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose journal fails claims nothing, says why, and begins again from the journal. */
class SynodJournalTest {
  private static final String CONFIG =
      """
      troupe.log.journal-plugin-id = broken
      broken { class = "io.troupe.actors.internal.paxos.BrokenJournal", replay-filter.mode = fail }
      troupe.synods.seats.members = [node-1]
      """;

  @TempDir Path directory;

  @Test
  void whoever_waits_is_told_and_the_role_starts_again() {
    ActorTestKit kit = ActorTestKit.create("test", TestNode.config(directory, CONFIG));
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
                    assertThat(get(started.propose("12A")))
                        .isEqualTo(new Decision.Unknown<String>("the proposer stopped"));
                    return started;
                  });

      until(
          "proposal that is rejected during a pause",
          () ->
              get(synod.propose("12B")) instanceof Decision.Rejected<String> rejected
                  && rejected.reason() == Reason.STOPPED);
      assertThat(synod.failure().toCompletableFuture()).isNotDone();
    } finally {
      kit.shutdownTestKit();
    }
  }
}
