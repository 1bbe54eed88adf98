package io.troupe.sharding.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {
  @TempDir Path directory;

  @Test
  void a_secret_is_drawn_once() throws IOException {
    Path file = directory.resolve("secret");

    assertThat(SecretFile.readOrDraw(file)).hasSize(64).isEqualTo(SecretFile.readOrDraw(file));
  }

  @Test
  void a_file_that_gives_no_secret_is_named_and_never_replaced() throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), "too short");

    assertThatIOException()
        .isThrownBy(() -> SecretFile.readOrDraw(file))
        .withMessageContainingAll(file.toString(), "delete");
    assertThat(file).hasContent("too short");
  }
}
