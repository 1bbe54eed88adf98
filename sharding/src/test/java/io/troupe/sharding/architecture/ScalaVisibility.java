package io.troupe.sharding.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import scala.reflect.ScalaLongSignature;
import scala.reflect.ScalaSignature;

/**
 * The classes and members in one top-level Scala class that are private to a package, such as
 * {@code private[pekko]}. Bytecode has them as public; only the table of symbols that Scala 2
 * stores in an annotation tells. A method counts only if all its overloads are private.
 */
final class ScalaVisibility {
  private static final int FIRST_SYMBOL_TAG = 3;
  private static final int CLASS_TAG = 6;
  private static final int VALUE_TAG = 8;
  private static final int LAST_SYMBOL_TAG = 10;
  private static final long PROTECTED = 1 << 3;
  private static final long MODULE = 1 << 10;

  private record Entry(int tag, byte[] data) {}

  private record Symbol(String name, int owner, long flags, boolean isQualified) {}

  private final List<Entry> entries = new ArrayList<>();

  /** By the binary name of a class without its package, and by that with "#member". */
  private final Map<String, Boolean> isPrivate = new HashMap<>();

  ScalaVisibility(Class<?> topLevel) {
    ByteBuffer table = ByteBuffer.wrap(decode(signatureOf(topLevel)));
    if (table.hasRemaining()) {
      number(table); // major version
      number(table); // minor version
      for (long count = number(table); count > 0; count--) {
        int tag = table.get();
        byte[] data = new byte[(int) number(table)];
        table.get(data);
        entries.add(new Entry(tag, data));
      }
    }
    for (int index = 0; index < entries.size(); index++) {
      add(index);
    }
  }

  boolean isPrivate(String name) {
    return isPrivate.getOrDefault(name, false);
  }

  private void add(int index) {
    int tag = entries.get(index).tag();
    if (tag == CLASS_TAG || tag == VALUE_TAG) {
      Symbol symbol = symbol(index);
      boolean isHidden = symbol.isQualified() && (symbol.flags() & PROTECTED) == 0;
      if (tag == CLASS_TAG) {
        isPrivate.put(binaryName(index), isHidden);
      } else if (entries.get(symbol.owner()).tag() == CLASS_TAG) {
        isPrivate.merge(
            binaryName(symbol.owner()) + "#" + symbol.name(), isHidden, Boolean::logicalAnd);
      }
    }
  }

  private String binaryName(int index) {
    Symbol symbol = symbol(index);
    String own = symbol.name() + ((symbol.flags() & MODULE) == 0 ? "" : "$");
    if (entries.get(symbol.owner()).tag() != CLASS_TAG) {
      return own;
    }
    String outer = binaryName(symbol.owner());
    return outer + (outer.endsWith("$") ? "" : "$") + own;
  }

  /** After the flags comes the package that the symbol is private to, or else its type. */
  private Symbol symbol(int index) {
    ByteBuffer data = ByteBuffer.wrap(entries.get(index).data());
    String name = new String(entries.get((int) number(data)).data(), UTF_8);
    int owner = (int) number(data);
    long flags = number(data);
    int next = entries.get((int) number(data)).tag();
    return new Symbol(name, owner, flags, next >= FIRST_SYMBOL_TAG && next <= LAST_SYMBOL_TAG);
  }

  private static long number(ByteBuffer data) {
    long value = 0;
    byte digit;
    do {
      digit = data.get();
      value = (value << 7) | (digit & 0x7f);
    } while (digit < 0);
    return value;
  }

  private static String signatureOf(Class<?> type) {
    ScalaSignature whole = type.getAnnotation(ScalaSignature.class);
    ScalaLongSignature pieces = type.getAnnotation(ScalaLongSignature.class);
    if (whole != null) {
      return whole.bytes();
    }
    return pieces == null ? "" : String.join("", pieces.bytes());
  }

  /** Each character has seven bits, plus one, the lowest bits first. */
  private static byte[] decode(String signature) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int pending = 0;
    int bits = 0;
    for (int i = 0; i < signature.length(); i++) {
      pending |= ((signature.charAt(i) - 1) & 0x7f) << bits;
      bits += 7;
      if (bits >= 8) {
        bytes.write(pending);
        pending >>>= 8;
        bits -= 8;
      }
    }
    return bytes.toByteArray();
  }
}
