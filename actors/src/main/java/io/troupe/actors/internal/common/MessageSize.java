package io.troupe.actors.internal.common;

import io.troupe.persistence.internal.settings.Section;

/** The bounds of a setting that limits something which travels between nodes. */
public final class MessageSize {
  /** Artery's default frame is 256 KiB; an envelope must fit with room to spare. */
  private static final int LARGEST_BYTES = 200 << 10;

  private MessageSize() {}

  /** Returns the bytes that a key gives. */
  public static int read(Section section, String key) {
    return section.bytes(key, 1 << 10, LARGEST_BYTES);
  }
}
