package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.cli.console.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads a file with one persistence id on each line. It is UTF-8, or UTF-16 with a byte order mark.
 * The kind of line ends, empty lines, and white space around an id do not matter.
 */
final class IdFile {
  private static final int MAX_BYTES = 128 << 20;

  private IdFile() {}

  static List<String> read(Path file) throws CommandFailure {
    List<String> ids =
        textOf(file)
            .lines()
            // Files that were joined have a byte order mark in the middle.
            .map(line -> (line.startsWith("\uFEFF") ? line.substring(1) : line).strip())
            .filter(id -> !id.isEmpty())
            .distinct()
            .toList();
    if (ids.isEmpty()) {
      throw CommandFailure.usage(file + " has no ids: write one persistence id on each line");
    }
    return ids;
  }

  private static String textOf(Path file) throws CommandFailure {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw CommandFailure.usage(
            file + " is larger than 128 MiB: for so many ids, use CopySource.withIds in Java");
      }
      String text =
          (isUtf16(bytes) ? UTF_16 : UTF_8).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.indexOf('\0') >= 0) {
        throw noText(file);
      }
      return text;
    } catch (CharacterCodingException e) {
      throw noText(file);
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage(file + " does not exist: --ids names a file on this machine");
    } catch (IOException e) {
      throw CommandFailure.usage("the ids in " + file + " cannot be read: " + e);
    }
  }

  private static boolean isUtf16(byte[] bytes) {
    char mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
    return mark == 0xFEFF || mark == 0xFFFE;
  }

  private static CommandFailure noText(Path file) {
    return CommandFailure.usage(file + " is not text in UTF-8: save it with that encoding");
  }
}
