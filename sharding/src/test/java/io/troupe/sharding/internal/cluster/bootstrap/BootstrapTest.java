package io.troupe.sharding.internal.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.cluster.ring.FoundingRule;
import io.troupe.sharding.internal.cluster.ring.RingStates;
import io.troupe.sharding.internal.proto.ring.BeginAnswer;
import io.troupe.sharding.internal.proto.ring.BeginNote;
import io.troupe.sharding.internal.proto.ring.FoundByCommand;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The settings, the bytes and the picture of the bootstrap. The simulator runs the machine. */
class BootstrapTest {
  private static final Founding FOUNDING = Founding.newBuilder().setShards(3).build();

  @Test
  void a_store_begins_by_itself_only_on_a_laptop_whose_key_does_not_say_command() {
    assertThat(rule("")).isEqualTo(FoundingRule.AUTOMATIC);
    assertThat(rule("sharding.bootstrap = command")).isEqualTo(FoundingRule.BY_COMMAND);
    assertThat(rule("sharding.bootstrap = automatic, data-dir = /var/lib/bank"))
        .isEqualTo(FoundingRule.BY_COMMAND);
    assertThatThrownBy(() -> rule("sharding.bootstrap = manual"))
        .hasMessage("troupe.sharding.bootstrap = manual: use automatic or command");
  }

  private static FoundingRule rule(String settings) {
    return FoundingRule.read(
        ConfigFactory.load(ConfigFactory.parseString("troupe {" + settings + "}")));
  }

  @Test
  void the_first_command_founds_the_store() {
    RingState state = RingStates.after(found(1, false), found(3, true));
    assertThat(state.getFoundedBy()).isEqualTo(1);
    assertThat(state.getAwaitsRestore()).isFalse();
  }

  @Test
  void a_command_has_the_bytes_of_level_7() {
    BeginNote.Builder note = BeginNote.newBuilder().setCommand(5);
    BeginAnswer answer = BeginAnswer.newBuilder().setRun(9).setRefusal("no").build();
    HexFormat hex = HexFormat.of();
    assertThat(Path.of("src/test/resources/golden/begin-level-7.txt"))
        .hasContent(
            "question %s\nanswer %s\npermit %s\ncommand %s\nstate %s"
                .formatted(
                    NodeActions.encode(note.setQuestion(FOUNDING).build()),
                    NodeActions.encode(note.setAnswer(answer).build()),
                    NodeActions.encode(note.setPermittedRun(9).build()),
                    hex.formatHex(found(5, true).toByteArray()),
                    hex.formatHex(RingStates.after(found(5, true)).toByteArray())));
    assertThat(NodeActions.decode("no note")).isEmpty();
  }

  @Test
  void an_introduction_has_the_bytes_of_level_3() {
    assertThat(HexFormat.of().formatHex(RemotingAccess.introduction(List.of("a", "b"))))
        .isEqualTo("0a01610a0162");
  }

  private static RingCommand found(long id, boolean isForRestore) {
    return RingCommand.newBuilder()
        .setFoundByCommand(
            FoundByCommand.newBuilder()
                .setFounding(FOUNDING)
                .setCommand(id)
                .setIsForRestore(isForRestore))
        .build();
  }

  @Test
  void the_picture_in_the_manual_has_each_transition_and_no_other() throws IOException {
    String page = Files.readString(Path.of("../docs/internals/bootstrap.md"));
    assertThat(
            Pattern.compile("[A-Z_]+ --> [A-Z_]+").matcher(page).results().map(MatchResult::group))
        .containsExactlyInAnyOrderElementsOf(
            Bootstrap.TRANSITIONS.stream()
                .flatMap(it -> it.from().stream().map(from -> from + " --> " + it.to()))
                .toList());
  }
}
