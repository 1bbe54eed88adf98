package io.troupe.sharding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds a text in the files of a node, also while the node changes them. */
public final class FileSearch {
  private FileSearch() {}

  public static List<Path> filesWith(String text, Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toFile().isFile() && has(file, text)).toList();
    } catch (IOException | UncheckedIOException changed) {
      return filesWith(text, directory);
    }
  }

  private static boolean has(Path file, String text) {
    try {
      return new String(Files.readAllBytes(file), ISO_8859_1).contains(text);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
