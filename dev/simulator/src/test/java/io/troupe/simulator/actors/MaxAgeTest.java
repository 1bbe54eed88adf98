package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Outcome;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reads that may be old, on nodes whose clocks show quite different times. n1 leads, n3 reads. */
@Steps.Given(settings = "preferred-leader = n1")
class MaxAgeTest extends GroupSteps {
  private static final Duration STEP = Duration.ofMillis(10);
  private static final int STEPS_OF_MAX_AGE = 20;
  private static final long FOR_EVER = Duration.ofHours(1).toNanos();

  /** A read, with the numbers of writes that were acknowledged when it was asked, and before. */
  private record Read(long seen, long acknowledged, long acknowledgedMaxAgeAgo) {}

  private final List<Read> reads = new ArrayList<>();
  private final List<Long> acknowledgedByStep = new ArrayList<>();
  private long acknowledged;

  @Test
  void w10_the_time_that_the_leaders_answer_took_counts_as_age() {
    assertNoReadIsTooOld(() -> {
      new NetworkFault.SlowLink(0, 2, 15 * STEP.toNanos(), FOR_EVER).strike(world);
      writeAndRead();
      new NetworkFault.CutLink(0, 2, FOR_EVER).strike(world);
    });
  }

  @Test
  void w4_a_replica_that_is_cut_off_gives_no_answer_instead_of_one_that_is_too_old() {
    assertNoReadIsTooOld(() -> new NetworkFault.Isolate(Target.node(2), FOR_EVER).strike(world));
  }

  @Test
  void a_leader_that_is_cut_off_answers_as_a_follower_does() {
    world.groupAt(0).write("0");
    world.pass(Duration.ofSeconds(1));
    List<Integer> nodes = List.of(0, 2);
    nodes.forEach(node -> assertThat(read(node, 0)).contains("1"));
    nodes.forEach(node -> new NetworkFault.Isolate(Target.node(node), FOR_EVER).strike(world));

    for (int round = 0; round < 2; round++) { // while it leads, and afterwards
      nodes.forEach(node -> assertThat(read(node, 600)).contains("1"));
      world.pass(Duration.ofSeconds(5));
    }
    nodes.forEach(node -> assertThat(read(node, 9)).isEmpty());
  }

  private Optional<String> read(int node, int maxAgeSeconds) {
    Outcome<String> outcome =
        world.get(world.groupAt(node).read("all", Duration.ofSeconds(maxAgeSeconds)));
    return outcome instanceof Outcome.Committed<String> read
        ? Optional.of(read.reply())
        : Optional.empty();
  }

  private void assertNoReadIsTooOld(Runnable faults) {
    writeAndRead();
    faults.run();
    writeAndRead();

    assertThat(reads)
        .anyMatch(read -> read.seen() < read.acknowledged())
        .allMatch(read -> read.seen() >= read.acknowledgedMaxAgeAgo());
  }

  private void writeAndRead() {
    for (int i = 0; i < 97; i++) {
      int step = acknowledgedByStep.size();
      long now = acknowledged;
      acknowledgedByStep.add(now);
      long earlier = acknowledgedByStep.get(Math.max(0, step - STEPS_OF_MAX_AGE));
      world
          .groupAt(0)
          .write(String.valueOf(step))
          .thenAccept(outcome -> acknowledged += outcome instanceof Outcome.Committed ? 1 : 0);
      world
          .groupAt(2)
          .read("all", STEP.multipliedBy(STEPS_OF_MAX_AGE))
          .thenAccept(outcome -> {
            if (outcome instanceof Outcome.Committed<String> read) {
              reads.add(new Read(Long.parseLong(read.reply()), now, earlier));
            }
          });
      world.runAll();
      world.pass(STEP);
    }
  }
}
