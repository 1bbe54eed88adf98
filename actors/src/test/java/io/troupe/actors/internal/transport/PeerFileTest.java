package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.wire.DirectAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerFileTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden-peers/format-1.hex");
  private static final Map<String, DirectAccess> PORTS =
      Map.of(
          "pekko://bank@b:7355", new DirectAccess(65_535, -2),
          "pekko://bank@a:7355", new DirectAccess(7_356, 1));

  @TempDir Path directory;

  private PeerFile open() {
    return new PeerFile(directory.resolve("peers"), Runnable::run);
  }

  @Test
  void the_content_is_that_of_the_golden_file() throws IOException {
    byte[] golden = HexFormat.of().parseHex(Files.readString(GOLDEN).replaceAll("\\s", ""));

    assertThat(PeerFile.encode(PORTS)).isEqualTo(golden);
    assertThat(PeerFile.decode(golden)).isEqualTo(PORTS);
  }

  @Test
  void the_next_run_finds_the_ports() {
    open().store(PORTS);

    assertThat(open().ofLastRun()).isEqualTo(PORTS);
  }

  @Test
  void a_damaged_file_does_not_keep_the_node_from_starting() throws IOException {
    Files.writeString(directory.resolve("peers"), "damaged");

    assertThat(open().ofLastRun()).isEmpty();
  }

  @Test
  void nothing_is_written_to_a_directory_that_the_node_has_given_up() {
    Queue<Runnable> writes = new ArrayDeque<>();
    PeerFile file = new PeerFile(directory.resolve("peers"), writes::add);
    file.store(PORTS);

    file.close();
    writes.remove().run();

    assertThat(directory).isEmptyDirectory();
  }
}
