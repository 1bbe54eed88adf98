package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.shard.client.Shard;

/** Checks the texts by which data is found: persistence ids, tags and entity types. */
public final class Names {
  private static final int SHOWN_CHARACTERS = 40;

  private Names() {}

  /**
   * Returns a text that can be stored and queried.
   *
   * @param kind names it in the error, such as "tag"
   * @throws IllegalArgumentException if a query with it would not fit into a message, or if it has
   *     no UTF-8 form of its own, so that it would share its data with another
   */
  public static String require(String kind, String text) {
    if (Shard.isTooLong(text)) {
      throw refused(
          kind, text, "takes more than " + Shard.MAX_ID_BYTES + " bytes: use a shorter one");
    }
    for (int at = 0, length = text.length(); at < length; ) {
      char character = text.charAt(at);
      if (character < Character.MIN_SURROGATE || character > Character.MAX_SURROGATE) {
        at++;
      } else if (Character.isSupplementaryCodePoint(text.codePointAt(at))) {
        at += 2;
      } else {
        throw refused(
            kind, text, "has a lone surrogate at index " + at + ": use well-formed Unicode");
      }
    }
    return text;
  }

  /** Returns the error for a text, which shows its beginning. */
  public static IllegalArgumentException refused(String kind, String text, String why) {
    String shown =
        text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "..." : text;
    return new IllegalArgumentException("the " + kind + " \"" + Printable.of(shown) + "\" " + why);
  }
}
