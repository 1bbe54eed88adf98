package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Member;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ring group lets a member go below the number of replicas in one case only. */
class GiveBackTest {
  @ParameterizedTest
  @CsvSource({
    "a, ab, 3, b, a",
    "a, ab, 3, a, ab",
    "a, a, 3, b, a",
    "a, a, 3, a, a",
    "a, ab, 2, b, ab",
    "a, abc, 5, b, abc",
    "a, bc, 3, b, bc",
    "ab, ab, 3, b, ab"
  })
  void only_the_second_node_of_a_sole_founder_gives_its_shards_back(
      String founders, String members, int replicas, String node, String left) throws IOException {
    RingState before =
        RingState.newBuilder()
            .setFounding(Founding.newBuilder().setReplicas(replicas).addAllMembers(of(founders)))
            .addAllMembers(of(members))
            .build();
    RingMachine machine = new RingMachine(changed -> {});
    machine.restore(before.toByteString().newInput());

    RingState after = machine.apply(RingCommand.newBuilder().setGiveBack(node).build(), 1);

    assertThat(after.getMembersList()).isEqualTo(of(left));
  }

  private static List<Member> of(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> Member.newBuilder().setNode(Character.toString(letter)).build())
        .toList();
  }

  @Test
  void the_command_has_the_bytes_of_level_5() {
    byte[] command = RingCommand.newBuilder().setGiveBack("b").build().toByteArray();

    assertThat(Path.of("src/test/resources/golden/give-back-level-5.txt"))
        .hasContent("command " + HexFormat.of().formatHex(command));
  }
}
