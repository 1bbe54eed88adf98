package io.troupe.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wrong argument fails the call, and not something else later. */
@SuppressWarnings("NullAway")
@Tag("ci")
class WrongArgumentsTest {
  private static final Codec<String> TEXT = Codec.utf8();

  @Test
  void descriptions_refuse_null_by_name() {
    assertRefused("machine", () -> ReplicatedGroup.of("g", null, TEXT, TEXT, TEXT));
    assertRefused("replies", () -> ReplicatedGroup.of("g", () -> null, TEXT, TEXT, null));
    assertRefused("values", () -> SynodSpec.of("s", null));
    assertRefused("values", () -> RegisterSpec.of("r", null));
  }

  @Test
  void a_request_with_null_is_refused_before_it_takes_effect(@TempDir Path directory) {
    try (TestNode node = new TestNode(directory, "")) {
      assertRefused("replyTo", () -> node.group.write("+a", null, outcome -> outcome));
      assertRefused("watcher", () -> node.group.watchLeader(null));
      assertRefused("target", () -> node.group.transferLeadership(null));

      assertThat(node.write("+b")).isEqualTo("1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"eve\ud83d", "\ude00eve", "\ude00\ud83d"})
  void half_a_surrogate_pair_is_not_stored_as_a_question_mark(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TEXT.encode(text))
        .withMessageContaining("surrogate");
  }

  @Test
  void a_whole_pair_is_kept() {
    String text = "eve" + Character.toString(0x1F600);

    assertThat(TEXT.decode(ByteBuffer.wrap(TEXT.encode(text)))).isEqualTo(text);
  }

  private static void assertRefused(String name, ThrowingCallable call) {
    assertThatNullPointerException().isThrownBy(call).withMessage(name);
  }
}
