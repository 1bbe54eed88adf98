package io.troupe.actors.internal.group.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.GroupId;
import org.junit.jupiter.api.Test;

class LogMemoryTest {
  private static final long MEBIBYTE = 1 << 20;
  private static final GroupId A = new GroupId("a");
  private static final GroupId B = new GroupId("b");

  @Test
  void groups_that_write_get_equal_parts_and_what_a_stopped_one_had_goes_to_the_others() {
    LogMemory memory = new LogMemory(8 * MEBIBYTE);

    assertThat(memory.shareOf(A)).isEqualTo(8 * MEBIBYTE);
    assertThat(memory.shareOf(B)).isEqualTo(4 * MEBIBYTE);
    assertThat(memory.shareOf(A)).isEqualTo(4 * MEBIBYTE);

    memory.leave(B);

    assertThat(memory.shareOf(A)).isEqualTo(8 * MEBIBYTE);
  }

  @Test
  void no_group_gets_less_than_it_needs_for_what_is_on_its_way() {
    LogMemory memory = new LogMemory(MEBIBYTE);
    for (int i = 0; i < 100; i++) {
      memory.shareOf(new GroupId("group-" + i));
    }

    assertThat(memory.shareOf(A)).isEqualTo(MEBIBYTE / 4);
  }
}
