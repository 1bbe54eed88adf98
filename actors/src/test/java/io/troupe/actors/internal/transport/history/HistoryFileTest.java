package io.troupe.actors.internal.transport.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden-histories/format-1.hex");
  private static final HistoryFile.Content CONTENT =
      new HistoryFile.Content(
          33,
          List.of(new GroupId("ring")),
          List.of(
              new RunHistory(
                  new NodeId("a"),
                  new UUID(1, 2),
                  32,
                  true,
                  List.of(new RunHistory.Run(16, 5)),
                  31),
              new RunHistory(new NodeId("b"), new UUID(3, -4), 17, false, List.of(), 0)));

  @TempDir Path directory;

  private HistoryFile open() {
    return new HistoryFile(directory.resolve("histories"));
  }

  @Test
  void the_content_is_that_of_the_golden_file() throws IOException {
    byte[] golden = HexFormat.of().parseHex(Files.readString(GOLDEN).replaceAll("\\s", ""));

    assertThat(HistoryFile.encode(CONTENT)).isEqualTo(golden);
    assertThat(HistoryFile.decode(golden)).isEqualTo(CONTENT);
  }

  @Test
  void a_damaged_file_is_refused_as_it_would_make_the_node_seem_an_old_copy() throws IOException {
    Files.writeString(directory.resolve("histories"), "damaged");

    assertThatThrownBy(() -> open().read()).hasMessageContaining("replace this node's disk");
  }

  @Test
  void a_write_that_fails_or_comes_after_the_end_is_not_called_durable() {
    HistoryFile closed = open();
    closed.close();

    assertThat(closed.write(CONTENT, false)).isFalse();
    assertThat(new HistoryFile(directory.resolve("deleted/histories")).write(CONTENT, false))
        .isFalse();
    assertThat(directory).isEmptyDirectory();
  }
}
