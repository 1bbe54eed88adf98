package io.troupe.sharding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import troupe.shaded.protobuf.CodedInputStream;

/**
 * Finds a text in the files of a node, also within packed blocks, and while the node changes them.
 */
public final class FileSearch {
  /** The last fields of an EventBlock: its size, its checksum, and the beginning of its bytes. */
  private static final Pattern BLOCK =
      Pattern.compile("\\x28[\\x80-\\xff]{0,4}[\\x00-\\x7f]\\x35.{4}\\x3a", Pattern.DOTALL);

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
      byte[] bytes = Files.readAllBytes(file);
      String all = new String(bytes, ISO_8859_1);
      return all.contains(text)
          || BLOCK.matcher(all).results().anyMatch(it -> unpacked(bytes, it).contains(text));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Finds blocks by their bytes, as the engine would hide those that are replaced or deleted. */
  private static String unpacked(byte[] file, MatchResult head) {
    try {
      CodedInputStream rest =
          CodedInputStream.newInstance(file, head.end(), file.length - head.end());
      rest.skipRawBytes(rest.readUInt32());
      EventBlock block =
          EventBlock.parser()
              .parseFrom(file, head.start(), head.end() - head.start() + rest.getTotalBytesRead());
      return Packing.unpack(block).stream()
          .map(it -> it.persistenceId() + ISO_8859_1.decode(it.encodedRecord()))
          .collect(Collectors.joining());
    } catch (IOException | JournalException.Damaged noBlock) {
      return "";
    }
  }
}
