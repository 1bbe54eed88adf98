package io.troupe.persistence.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches files while an engine replaces them. */
public final class FileTexts {
  private FileTexts() {}

  /** Returns the files below a directory that contain a text. */
  public static List<Path> filesWith(String text, Path directory) throws IOException {
    List<Path> found = new ArrayList<>();
    // Files.walk throws if a file is deleted meanwhile.
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        try {
          if (Files.isDirectory(file)) {
            found.addAll(filesWith(text, file));
          } else if (new String(Files.readAllBytes(file), ISO_8859_1).contains(text)) {
            found.add(file);
          }
        } catch (NoSuchFileException merged) {
          // The engine goes on compacting.
        }
      }
    }
    return found;
  }
}
