package io.troupe.sharding.internal.base;

/** The limits of views. With them, each row fits into a message. */
public final class ViewLimits {
  /** The longest name of a view, in characters. */
  public static final int MAX_NAME_CHARS = 100;

  /** The longest encoded key, in bytes. */
  public static final int MAX_KEY_BYTES = 1 << 10;

  /** The most rows of one entity in one view. */
  public static final int MAX_ROWS_OF_ENTITY = 1_000;

  /** The most bytes that the keys and values of those rows take together. */
  public static final int MAX_BYTES_OF_ENTITY = 128 << 10;

  /** The most views of all types together. A view of two types counts twice. */
  public static final int MAX_VIEWS = 64;

  /** The most rows or ids of a page. */
  public static final int MAX_PAGE = 1_000;

  /** Ends a {@link #shortened} id. */
  public static final String ELLIPSIS = "...";

  private ViewLimits() {}

  /** Returns a persistence id as errors and lists name it: the beginning of a very long one. */
  public static String shortened(String persistenceId) {
    int end = RowLimits.MAX_NAME_BYTES;
    if (persistenceId.length() <= end) {
      return persistenceId;
    }
    boolean splitsPair = Character.isLowSurrogate(persistenceId.charAt(end));
    return persistenceId.substring(0, splitsPair ? end - 1 : end) + ELLIPSIS;
  }

  /**
   * Returns the size of a page.
   *
   * @throws IllegalArgumentException if no page can have that size
   */
  public static int requirePage(int limit) {
    if (limit < 1 || limit > MAX_PAGE) {
      throw new IllegalArgumentException(
          "a page cannot have the limit %d: give one from 1 to %d, and read more in further pages"
              .formatted(limit, MAX_PAGE));
    }
    return limit;
  }
}
