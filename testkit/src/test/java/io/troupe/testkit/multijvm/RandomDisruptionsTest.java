package io.troupe.testkit.multijvm;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class RandomDisruptionsTest {

  @Test
  void silent_connections_are_drawn_only_on_request() {
    ProxiedNetwork.whyUnavailable(1).ifPresent(Assumptions::abort);
    try (ProxiedNetwork network = ProxiedNetwork.between(List.of("a"));
        JvmGroup jvms = JvmGroup.of(List.of(JvmSpec.of("a", Child.class, Path.of("unused"))))) {
      RandomDisruptions usual = new RandomDisruptions(jvms, network, new Random(1));

      Set<String> more = drawnBy(usual.withSilentConnections());

      assertThat(more.removeAll(drawnBy(usual))).isTrue();
      assertThat(more).containsExactlyInAnyOrder("forget [a]", "lose packets [a]");
    }
  }

  private static Set<String> drawnBy(RandomDisruptions faults) {
    return Stream.generate(faults::next).limit(500).map(Disruption::toString).collect(toSet());
  }
}
