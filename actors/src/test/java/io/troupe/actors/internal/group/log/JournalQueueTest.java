package io.troupe.actors.internal.group.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalQueueTest {
  /** The logs may have 1,000 bytes under way. */
  private final JournalQueue queue = new JournalQueue(4_000, 1_000);

  private final List<String> turns = new ArrayList<>();
  private final JournalQueue.Writer busy = queue.join(() -> turns.add("busy"));
  private final JournalQueue.Writer quiet = queue.join(() -> turns.add("quiet"));

  @Test
  void a_write_waits_until_there_is_room() {
    assertThat(busy.begin(900)).isTrue();
    assertThat(busy.begin(5_000)).isTrue();
    assertThat(quiet.begin(1)).isFalse();

    busy.end(900);
    assertThat(turns).isEmpty();
    busy.end(5_000);
    assertThat(turns).containsExactly("quiet");
  }

  @Test
  void a_busy_log_does_not_overtake_one_that_waits() {
    busy.begin(1_000);
    busy.begin(1_000);
    quiet.begin(1_000);

    busy.end(1_000);
    assertThat(busy.begin(1_000)).isFalse();
    busy.end(1_000);

    assertThat(turns).containsExactly("busy", "quiet");
  }

  @Test
  void a_log_that_stops_gives_up_its_room_and_its_place() {
    busy.begin(1_000);
    busy.begin(1_000);
    quiet.begin(1_000);

    busy.leave();
    assertThat(turns).containsExactly("quiet");
    quiet.leave(); // before it has heard of its turn

    assertThat(queue.join(() -> {}).begin(1)).isTrue();
  }
}
