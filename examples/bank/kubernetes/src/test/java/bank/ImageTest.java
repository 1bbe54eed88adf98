package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.sharding.ReplicatedSharding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image's class data archive. These tests need no Kubernetes. */
class ImageTest {
  @TempDir private Path directory;

  @Test
  void the_entry_point_takes_its_classes_from_the_archive() throws Exception {
    String output = run("-Xlog:class+load");

    for (Class<?> type : List.of(BankAccount.class, ReplicatedSharding.class)) {
      assertTrue(output.contains(type.getName() + " source: shared objects file"), type.getName());
    }
  }

  @Test
  void a_missing_or_damaged_archive_is_ignored_in_silence() throws Exception {
    Path other = directory.resolve("other.jsa");
    assertEquals("", run("-XX:SharedArchiveFile=" + other, "--dry-run"));

    byte[] bytes = Files.readAllBytes(Image.get().root().resolve("app/bank.jsa"));
    Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 0);
    Files.write(other, bytes);
    assertEquals("", run("-XX:SharedArchiveFile=" + other, "--dry-run"));
  }

  /** Runs the entry point with further options, and with a program that ends by itself. */
  private String run(String... options) throws Exception {
    List<String> command = new ArrayList<>(Image.get().entrypoint());
    command.remove(Pod.class.getName());
    command.addAll(List.of(options));
    command.add(Training.class.getName());
    try (Programs programs = new Programs(directory)) {
      return programs.run(command, Map.of());
    }
  }
}
