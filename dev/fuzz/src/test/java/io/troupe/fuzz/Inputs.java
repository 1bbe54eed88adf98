package io.troupe.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Helps decoders to take an input apart: its first byte may choose what the rest is. */
public final class Inputs {
  private Inputs() {}

  public static byte[] of(int choice, byte[] rest) {
    return ByteBuffer.allocate(1 + rest.length).put((byte) choice).put(rest).array();
  }

  public static int choice(byte[] input, int choices) {
    return Byte.toUnsignedInt(input[0]) % choices;
  }

  public static byte[] rest(byte[] input) {
    return Arrays.copyOfRange(input, 1, input.length);
  }

  /** Returns the directory of a module's golden files. */
  public static Path golden(String module) {
    return Path.of("../..", module, "src/test/resources/golden");
  }

  /** Returns a new directory below {@code target}. */
  public static Path newDirectory() {
    try {
      return Files.createTempDirectory(Files.createDirectories(Path.of("target", "files")), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
