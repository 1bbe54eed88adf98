package io.troupe.actors.internal.group.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The text in which a change of members is forwarded to the leader. */
class ChangeFormatTest {
  private final List<NodeId> voters = Stream.of("a", "b", "c").map(NodeId::new).toList();
  private final ReplyTo reply = new MembersReply(new GroupId("kv"), new CompletableFuture<>());

  @Test
  void a_change_carries_the_members_that_it_starts_from() throws IOException {
    Path golden = Path.of("src/test/resources/change-of-members-level-3.txt");

    assertFormat(voters.subList(0, 2), Files.readAllLines(golden).get(0));
  }

  @Test
  void a_change_from_any_members_has_the_two_fields_that_every_release_reads() {
    assertFormat(List.of(), "a,b,c ");
  }

  private void assertFormat(List<NodeId> from, String text) {
    Request.Change change = new Request.Change(voters, Optional.empty(), from, reply, 0);
    Bytes bytes = Bytes.wrap(text.getBytes(US_ASCII));

    assertThat(change.encoded()).isEqualTo(bytes);
    assertThat(Request.Change.decode(bytes, reply, 0)).isEqualTo(change);
  }
}
