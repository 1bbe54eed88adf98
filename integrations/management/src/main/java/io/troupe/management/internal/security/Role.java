package io.troupe.management.internal.security;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The rights of a caller. Each role includes those before it. */
public enum Role {
  /** Sees overviews, without users' data. */
  WATCH,
  /** Reads users' data. */
  READ,
  /** May do everything. */
  CHANGE;

  static Optional<Role> named(String word) {
    return Stream.of(values()).filter(role -> role.word().equals(word)).findFirst();
  }

  /** Returns the role's name in the file of tokens. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean includes(Role other) {
    return compareTo(other) >= 0;
  }
}
