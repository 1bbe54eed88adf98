package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.sharding.spi.AuditHash;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the plain hashes in the audit lines of a log by digests with the store's key. */
final class AuditConversion {
  /** A batch ends at so many lines or hashes. With its last line, it fits into one request. */
  private static final int BATCH = 1000;

  /** A line with a key has that field before the details. No text has a quote. */
  private static final Pattern WITHOUT_KEY =
      Pattern.compile(
          "(\"result\":\"[^\"]*\"(?:,\"job\":\"[^\"]*\")?),"
              + "(\"details\":\\{.*?},\"entities\":\\[[^\\]]*]})");

  private static final Pattern HASH = Pattern.compile("(?<=\")" + AuditHash.FORM + "(?=\")");

  /** Gives the digests of hashes, in their order. */
  interface Digests {
    List<String> of(List<String> hashes) throws CommandFailure;
  }

  private final Digests digests;
  private final List<String> lines = new ArrayList<>();
  private final List<String> hashes = new ArrayList<>();
  private long convertedLines;

  AuditConversion(Digests digests) {
    this.digests = digests;
  }

  long convertedLines() {
    return convertedLines;
  }

  void copy(BufferedReader in, Writer out) throws IOException, CommandFailure {
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      lines.add(line);
      Matcher old = WITHOUT_KEY.matcher(line);
      if (old.find()) {
        HASH.matcher(old.group(2)).results().map(MatchResult::group).forEach(hashes::add);
      }
      if (Math.max(lines.size(), hashes.size()) >= BATCH) {
        flush(out);
      }
    }
    flush(out);
  }

  private void flush(Writer out) throws IOException, CommandFailure {
    Iterator<String> keyed = (hashes.isEmpty() ? hashes : digests.of(hashes)).iterator();
    for (String line : lines) {
      out.write(converted(line, keyed) + "\n");
    }
    lines.clear();
    hashes.clear();
  }

  private String converted(String line, Iterator<String> keyed) {
    Matcher old = WITHOUT_KEY.matcher(line);
    if (!old.find() || !HASH.matcher(old.group(2)).find()) {
      return line;
    }
    convertedLines++;
    return line.substring(0, old.end(1))
        + ",\"key\":\"store\","
        + HASH.matcher(old.group(2)).replaceAll(_ -> keyed.next())
        + line.substring(old.end());
  }
}
