package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.history.Adversary.Trouble;
import io.troupe.testkit.multijvm.Disruption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The node "cut" is cut off from 1,000 to 4,000 ms. */
class ReadsAfterTakeoverTest {
  private static final Trouble CUT =
      new Trouble(Disruption.cut("cut", List.of()), nanos(1_000), nanos(4_000));

  private final List<Note> notes = new ArrayList<>();

  @Test
  void reads_count_without_an_answer_until_a_second_after_the_fault() {
    writtenOn("cut", 500);
    writtenOn("other", 2_000);
    readBegunOn("cut", 3_000);
    readBegunOn("cut", 4_999);
    readBegunOn("cut", 5_000);

    assertThat(count()).isEqualTo(2);
  }

  @Test
  void a_read_that_begins_before_another_node_has_changed_the_entity_does_not_count() {
    writtenOn("cut", 500);
    writtenOn("cut", 1_001);
    readBegunOn("cut", 1_500);
    writtenOn("other", 2_000);

    assertThat(count()).isZero();
  }

  @Test
  void a_read_of_an_entity_that_has_left_the_victim_before_the_fault_does_not_count() {
    writtenOn("cut", 400);
    writtenOn("other", 500);
    writtenOn("other", 2_000);
    readBegunOn("cut", 3_000);

    assertThat(count()).isZero();
  }

  @Test
  void a_read_by_a_client_on_another_node_does_not_count() {
    writtenOn("cut", 500);
    writtenOn("other", 2_000);
    readBegunOn("other", 3_000);

    assertThat(count()).isZero();
  }

  @Test
  void a_fault_that_ends_before_the_takeover_does_not_count() {
    writtenOn("cut", 500);
    writtenOn("other", 4_100);
    readBegunOn("cut", 4_200);

    assertThat(count()).isZero();
  }

  private long count() {
    return ReadsAfterTakeover.count(notes, List.of(CUT));
  }

  private void writtenOn(String node, long millis) {
    long process = notes.size();
    notes.add(new Note(nanos(millis), node, "-", 0, "-", process, "invoke put entity-0 value"));
    notes.add(new Note(nanos(millis), node, node, 1, "value", process, "return done"));
  }

  private void readBegunOn(String node, long millis) {
    notes.add(new Note(nanos(millis), node, "-", 0, "-", notes.size(), "invoke get entity-0"));
  }

  private static long nanos(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }
}
