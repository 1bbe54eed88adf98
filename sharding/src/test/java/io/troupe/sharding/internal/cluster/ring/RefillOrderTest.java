package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.ring.Refill;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The ring group lists the nodes with a damaged state, in the order of their reports. */
class RefillOrderTest {
  private final RingMachine machine = new RingMachine(state -> {});

  private static RingCommand command(String node, boolean isUnderWay) {
    return RingCommand.newBuilder()
        .setRefill(Refill.newBuilder().setNode(node).setIsUnderWay(isUnderWay))
        .build();
  }

  private RingState say(String node, boolean isUnderWay) {
    return machine.apply(command(node, isUnderWay), 1);
  }

  @Test
  void a_repeat_keeps_a_node_in_its_place_and_new_damage_puts_it_last() {
    say("b", true);
    say("a", true);
    assertThat(say("b", true).getRefilledList()).containsExactly("b", "a");

    say("b", false);
    assertThat(say("b", true).getRefilledList()).containsExactly("a", "b");
  }

  @Test
  void the_bytes_are_those_of_level_2() {
    say("b", true);
    String command = HexFormat.of().formatHex(command("b", true).toByteArray());
    String state = HexFormat.of().formatHex(say("a", true).toByteArray());

    assertThat(Path.of("src/test/resources/golden/ring-level-2.txt"))
        .hasContent("command " + command + "\nstate " + state);
  }
}
