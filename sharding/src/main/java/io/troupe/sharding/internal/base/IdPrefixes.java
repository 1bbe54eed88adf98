package io.troupe.sharding.internal.base;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** The rule by which both kinds of rehearsal find the behavior of a persistence id. */
public final class IdPrefixes {
  private IdPrefixes() {}

  /** Returns the prefix to which an id belongs: the longest one with which the id begins. */
  public static Optional<String> longest(Set<String> prefixes, String id) {
    return prefixes.stream().filter(id::startsWith).max(Comparator.comparingInt(String::length));
  }
}
