package io.troupe.sharding.internal.migration.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;

/** Reads lines of UTF-8 up to a length. They may end with LF, CRLF or CR. */
final class Lines {
  private static final String BYTE_ORDER_MARK = Character.toString(0xFEFF);

  private final InputStream in;
  private final long maxBytes;
  private final byte[] buffer = new byte[1 << 16];
  private int at;
  private int end;
  private long number;
  private boolean isAfterReturn;

  Lines(InputStream in, long maxBytes) {
    this.in = in;
    this.maxBytes = maxBytes;
  }

  /** Returns the number of the last line that was read, from 1. */
  long number() {
    return number;
  }

  /** Returns the next line that is not blank, without a byte order mark; empty at the end. */
  Optional<String> next() throws IOException {
    while (hasMore()) {
      number++;
      String line = decode(readLine());
      line = line.startsWith(BYTE_ORDER_MARK) ? line.substring(1) : line;
      if (!line.isBlank()) {
        return Optional.of(line);
      }
    }
    return Optional.empty();
  }

  /** Passes the LF of a CRLF. */
  private boolean hasMore() throws IOException {
    if (isAfterReturn && fill() && buffer[at] == '\n') {
      at++;
    }
    isAfterReturn = false;
    return fill();
  }

  private boolean fill() throws IOException {
    if (at == end) {
      at = 0;
      end = Math.max(0, in.read(buffer));
    }
    return at < end;
  }

  private byte[] readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    while (fill()) {
      int from = at;
      while (at < end && buffer[at] != '\n' && buffer[at] != '\r') {
        at++;
      }
      if ((long) line.size() + at - from > maxBytes) {
        throw new BadLineException(
            number,
            "it is longer than " + maxBytes + " bytes: raise troupe.sharding.max-object-bytes");
      }
      line.write(buffer, from, at - from);
      if (at < end) {
        isAfterReturn = buffer[at++] == '\r';
        break;
      }
    }
    return line.toByteArray();
  }

  private String decode(byte[] line) throws BadLineException {
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
      if (text.indexOf(0) < 0) { // as in UTF-16
        return text;
      }
    } catch (CharacterCodingException e) {
      // The same advice holds.
    }
    throw new BadLineException(
        number, "it is not text in UTF-8: unpack the file, or save it as UTF-8");
  }
}
