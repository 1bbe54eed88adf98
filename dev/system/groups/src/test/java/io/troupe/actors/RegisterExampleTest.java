package io.troupe.actors;

import static io.troupe.actors.Codec.utf8;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The register of docs/parts/groups.md: it compiles, it runs, and the page shows this code. */
@Tag("ci")
class RegisterExampleTest {
  private static final Path PAGE = Path.of("../../../docs/parts/groups.md");
  private static final Path SOURCE =
      Path.of("src/test/java/io/troupe/actors/RegisterExampleTest.java");
  private static final String MARK = "  // #example\n";

  // #example
  static ReplicatedRegister<String> startSeats(ActorSystem<?> system) {
    return Troupe.get(system).register(RegisterSpec.of("seats", utf8()));
  }

  static CompletionStage<String> take(ReplicatedRegister<String> seats, String seat, String who) {
    return seats
        .compareAndSet(seat, Optional.empty(), Optional.of(who))
        .thenApply(outcome ->
            outcome.match(
                committed -> committed.before().map(it -> "taken by " + it).orElse("yours"),
                rejected -> "try again: " + rejected.message(), // nothing happened
                unknown -> "look first: " + unknown.message())); // it may have happened
  }

  // #example

  @Test
  void a_seat_is_taken_once(@TempDir Path directory) {
    ActorTestKit kit =
        ActorTestKit.create(
            "theatre",
            ConfigFactory.parseString(
                    """
                    troupe.node-id = node-1
                    troupe.registers.seats.members = [node-1]
                    troupe.paxos.request-timeout = 60s
                    troupe.data-dir = "%s"
                    """
                        .formatted(directory))
                .withFallback(ConfigFactory.load()));
    try {
      ReplicatedRegister<String> seats = startSeats(kit.system());

      assertThat(get(take(seats, "12A", "ann"))).isEqualTo("yours");
      assertThat(get(take(seats, "12A", "bob"))).isEqualTo("taken by ann");
      assertThat(get(take(seats, "12B", "bob"))).isEqualTo("yours");
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void the_page_shows_this_code() throws IOException {
    String source = Files.readString(SOURCE);
    int from = source.indexOf(MARK) + MARK.length();
    String region = source.substring(from, source.indexOf(MARK, from));
    String example = region.stripTrailing().stripIndent();

    assertThat(Files.readString(PAGE)).contains("```java\n" + example + "\n```\n");
  }
}
