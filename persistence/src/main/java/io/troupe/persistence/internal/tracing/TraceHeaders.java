package io.troupe.persistence.internal.tracing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** The headers of a trace as bytes: a line {@code name:value} for each, in UTF-8. */
final class TraceHeaders {
  static final int MAX_BYTES = 8 << 10;

  private TraceHeaders() {}

  /** Leaves out the longest headers if not all fit, so that large baggage does not end a trace. */
  static byte[] write(Map<String, String> headers) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    headers.entrySet().stream()
        .map(header -> header.getKey() + ":" + header.getValue())
        .filter(line -> !line.contains("\n"))
        .map(line -> (line + "\n").getBytes(UTF_8))
        .sorted(Comparator.comparingInt(line -> line.length))
        .forEachOrdered(line -> {
          if (bytes.size() + line.length <= MAX_BYTES) {
            bytes.writeBytes(line);
          }
        });
    return bytes.toByteArray();
  }

  /** Skips what is no header. */
  static Map<String, String> read(byte[] bytes) {
    Map<String, String> headers = new HashMap<>();
    if (bytes.length <= MAX_BYTES) {
      for (String line : new String(bytes, UTF_8).split("\n", -1)) {
        int colon = line.indexOf(':');
        if (colon > 0) {
          headers.put(line.substring(0, colon), line.substring(colon + 1));
        }
      }
    }
    return headers;
  }
}
