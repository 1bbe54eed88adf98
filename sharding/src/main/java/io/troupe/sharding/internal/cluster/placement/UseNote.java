package io.troupe.sharding.internal.cluster.placement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.UsedTypes.Use;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text by which a node tells the others which entity types it uses: a line for each. */
final class UseNote {
  static final String TOPIC = "used-types-1";

  /** A note must fit into one message, so further types are left out. */
  private static final int MAX_CHARS = 24 << 10;

  private static final Pattern LINE = Pattern.compile("(asked|runs),([^,]+),([0-9a-f]*)");

  private UseNote() {}

  static String write(List<Use> uses) {
    StringBuilder text = new StringBuilder();
    for (Use use : uses) {
      BitSet shards = new BitSet();
      use.shards().forEach(shards::set);
      String line =
          String.join(
              ",",
              use.isAsked() ? "asked" : "runs",
              URLEncoder.encode(use.type(), UTF_8),
              HexFormat.of().formatHex(shards.toByteArray()));
      if (text.length() + line.length() < MAX_CHARS) {
        text.append(line).append('\n');
      }
    }
    return text.toString();
  }

  /** Skips the lines that it does not understand. */
  static List<Use> read(String text) {
    return text.lines().map(LINE::matcher).filter(Matcher::matches).flatMap(UseNote::use).toList();
  }

  private static Stream<Use> use(Matcher line) {
    try {
      return Stream.of(
          new Use(
              URLDecoder.decode(line.group(2), UTF_8),
              line.group(1).equals("asked"),
              BitSet.valueOf(HexFormat.of().parseHex(line.group(3))).stream()
                  .boxed()
                  .collect(Collectors.toSet())));
    } catch (IllegalArgumentException malformed) {
      return Stream.empty();
    }
  }
}
