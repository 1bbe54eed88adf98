package io.troupe.testkit.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void a_port_that_is_not_bound_yet_is_not_given_to_another_test() {
    List<Integer> ports =
        IntStream.range(0, 250).boxed().flatMap(test -> FreePorts.take(3).stream()).toList();

    assertThat(ports).hasSize(750).doesNotHaveDuplicates();
  }
}
