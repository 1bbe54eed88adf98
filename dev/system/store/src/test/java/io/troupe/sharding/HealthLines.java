package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.until;

import io.troupe.sharding.ring.Health;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The problems in a node's health. */
final class HealthLines {
  private HealthLines() {}

  static List<String> of(ActorSystem<?> node) {
    return ShardingAdmin.get(node).health().map(Health::problems).orElse(List.of());
  }

  /** Waits for a problem that has all these words. */
  static void await(ActorSystem<?> node, String... words) {
    until(
        "health says " + List.of(words),
        () -> of(node),
        lines -> lines.stream().anyMatch(line -> Stream.of(words).allMatch(line::contains)));
  }
}
