package io.troupe.sharding.internal.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.internal.proto.ring.Refill;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Placement;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The order in which nodes with a damaged state begin with an empty one. */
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

  private static List<NodeId> nodes(String names) {
    return Stream.of(names.split("")).map(NodeId::new).toList();
  }

  /** Of four nodes with two shards. */
  private static RefillTurn turn(String node, String refilled) {
    ShardTable table = new ShardTable(1, KeySpace.of(2), List.of(nodes("abc"), nodes("bcd")));
    return RefillTurn.of(
        new NodeId(node),
        new Placement(
            table, Map.of(), List.of(), List.of(), List.of(), Set.of(), true, nodes(refilled)));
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
  void only_the_last_node_of_a_shard_waits() {
    assertThat(turn("a", "bc")).isEqualTo(RefillTurn.NOT_DECIDED);
    assertThat(turn("a", "bca")).isEqualTo(RefillTurn.AFTER_OTHERS);
    assertThat(turn("c", "bca")).isEqualTo(RefillTurn.NOW);
    assertThat(turn("d", "abd")).isEqualTo(RefillTurn.NOW);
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
