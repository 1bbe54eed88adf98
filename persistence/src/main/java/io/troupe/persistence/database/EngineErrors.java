package io.troupe.persistence.database;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Tells a disk that is full or failing from files that are damaged. Neither engine has a type for
 * that; both say it in the words of LevelDB's status codes.
 */
final class EngineErrors {
  private static final int MAX_CAUSES = 10;

  private EngineErrors() {}

  /** Returns whether the engine says that it has read bytes which it did not write. */
  static boolean isCorruption(Throwable error) {
    return causes(error).anyMatch(cause -> says(cause, "corrupt") || says(cause, "checksum"));
  }

  /** Returns whether the operating system refused a call, which may succeed later. */
  static boolean isOfDisk(Throwable error) {
    return !isCorruption(error)
        && causes(error).noneMatch(EngineErrors::isMissingData)
        && causes(error).anyMatch(cause -> cause instanceof IOException || says(cause, "io error"));
  }

  private static boolean isMissingData(Throwable cause) {
    return cause instanceof NoSuchFileException
        || cause instanceof EOFException
        || says(cause, "no such file");
  }

  /** Paths are left out, since the user chooses their words. */
  private static boolean says(Throwable cause, String words) {
    String message = String.valueOf(cause.getMessage()).replaceAll("\\S*[/\\\\]\\S*", "");
    return message.toLowerCase(Locale.ROOT).contains(words);
  }

  private static Stream<Throwable> causes(Throwable error) {
    return Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
