package io.troupe.actors.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseFileTest {
  private DataDirectory directory;
  private Path file;

  @BeforeEach
  void open(@TempDir Path path) throws IOException {
    directory = DataDirectory.open(path, Map.of("node-id", "a"));
    file = directory.resolve("lease");
  }

  @AfterEach
  void close() {
    directory.close();
  }

  @Test
  void an_empty_file_is_refused() throws IOException {
    Files.createFile(file);

    assertRefusedWithRemedy();
  }

  @Test
  void a_directory_is_refused() throws IOException {
    Files.createDirectory(file);

    assertRefusedWithRemedy();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 9})
  void content_of_another_length_is_refused(int length) throws IOException {
    byte[] longer = ByteBuffer.allocate(9).putLong(3000).array();
    DurableFile.write(file, out -> out.write(longer, 0, length));

    assertRefusedWithRemedy();
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 199, 30_001, Long.MAX_VALUE})
  void a_lease_outside_the_range_of_the_setting_is_refused(long millis) throws IOException {
    DurableFile.write(file, out -> out.write(ByteBuffer.allocate(8).putLong(millis).array()));

    assertRefusedWithRemedy();
  }

  @Test
  void the_longest_lease_is_remembered() throws IOException {
    start(Duration.ofSeconds(30));

    assertThat(start(Duration.ofSeconds(1)).earlierLease()).hasSeconds(30);
  }

  private LeaseFile start(Duration lease) throws IOException {
    return new LeaseFile(directory, lease, () -> 0);
  }

  private void assertRefusedWithRemedy() {
    assertThatIOException()
        .isThrownBy(() -> start(Duration.ofSeconds(1)))
        .withMessageContainingAll(file.toString(), "Wait 30 s", "delete the file");
  }
}
