package io.troupe.sharding.spi;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The keys that this JVM has lately derived from events. Nobody reuses such a key by mistake, so
 * its commands are not compared. The text of a key cannot say so: receipts fix that text, and a
 * client's key may look the same. A key that is forgotten is compared as a client's is.
 * Thread-safe.
 */
public final class DerivedKeys {
  /** The characters of the hash that follows a {@code |} in a derived key. */
  public static final int HASH_CHARS = 24;

  /** A handler makes its keys just before it asks, for one event or for one group. */
  private static final int MAX_HASHES = 16_384;

  private static final Set<String> HASHES = new LinkedHashSet<>();

  private static final Pattern FORM = Pattern.compile("\\|[A-Za-z0-9_-]{" + HASH_CHARS + "}");

  private DerivedKeys() {}

  /** Returns the key of a name and a hash, and remembers it. */
  public static synchronized String of(String name, String hash) {
    HASHES.remove(hash);
    HASHES.add(hash);
    if (HASHES.size() > MAX_HASHES) {
      HASHES.remove(HASHES.iterator().next());
    }
    return name + "|" + hash;
  }

  /** Returns whether a key is a derived one, also with something added to it. */
  public static boolean includes(String key) {
    for (int from = key.indexOf('|') + 1;
        from > 0 && from + HASH_CHARS <= key.length();
        from = key.indexOf('|', from) + 1) {
      if (has(key.substring(from, from + HASH_CHARS))) {
        return true;
      }
    }
    return false;
  }

  /** Returns false only if no JVM has derived a key, or a part of it. */
  public static boolean hasTheForm(String key) {
    return FORM.matcher(key).find();
  }

  private static synchronized boolean has(String hash) {
    return HASHES.contains(hash);
  }
}
