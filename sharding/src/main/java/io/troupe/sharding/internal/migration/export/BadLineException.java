package io.troupe.sharding.internal.migration.export;

import java.io.IOException;

/** A file cannot be imported. The message says where and why. */
final class BadLineException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * @param number of the line, from 1
   */
  BadLineException(long number, String why) {
    super("line " + number + ": " + why);
  }
}
