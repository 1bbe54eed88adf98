package io.troupe.sharding.internal.entity.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import java.util.Objects;

/** Checks the texts that rows are stored under. */
final class RowNames {
  private RowNames() {}

  /**
   * Returns a key or a name.
   *
   * @param kind names the text in the error
   * @throws IllegalArgumentException if the text is empty, too long or no well-formed Unicode
   */
  static String require(String kind, String text) {
    if (Objects.requireNonNull(text, kind).isBlank()) {
      throw new IllegalArgumentException("the " + kind + " is empty: give one with a character");
    } else if (text.length() > RowLimits.MAX_NAME_BYTES / 3
        && (text.length() > RowLimits.MAX_NAME_BYTES
            || text.getBytes(UTF_8).length > RowLimits.MAX_NAME_BYTES)) {
      throw Names.refused(
          kind, text, "takes more than " + RowLimits.MAX_NAME_BYTES + " bytes: use a shorter one");
    }
    return Names.require(kind, text);
  }

  /** Returns {@code TYPE|id}, or throws as {@link #require} does. */
  static String persistenceId(String type, String entityId) {
    if (type.isEmpty() || type.contains("|")) {
      throw Names.refused("entity type", type, "is empty or contains a |: give it another name");
    } else if (Objects.requireNonNull(entityId, "entityId").isEmpty()) {
      throw new IllegalArgumentException(
          "the id of an entity of type " + Printable.of(type) + " is empty: give one");
    }
    return require("entity", type + "|" + entityId);
  }
}
