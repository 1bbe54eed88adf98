package io.troupe.sharding.internal.shard.database;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The result of a check of the shards' database, and the decision that follows. Pure.
 *
 * @param altered the shards of which bytes in the files are missing or fail their checksums
 * @param unreadable the shards of which the disk did not give the bytes; that may pass
 * @param hindered the shards whose machines have met damage, which may be another shard's
 */
public record Damage(Set<Integer> altered, Set<Integer> unreadable, Set<Integer> hindered) {
  public Damage {
    altered = sorted(altered);
    unreadable = sorted(unreadable);
    hindered = sorted(hindered);
  }

  private static Set<Integer> sorted(Set<Integer> shards) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(shards));
  }

  /** Returns the shards that cannot be read from the files. */
  Set<Integer> inFiles() {
    SortedSet<Integer> all = new TreeSet<>(altered);
    all.addAll(unreadable);
    return all;
  }

  /** Returns the damaged shards. If the files are sound, those are the ones that met damage. */
  public Set<Integer> shards() {
    return inFiles().isEmpty() ? hindered : inFiles();
  }

  /** Returns the same, after more machines have met damage. */
  Damage withHindered(Set<Integer> more) {
    SortedSet<Integer> all = new TreeSet<>(hindered);
    all.addAll(more);
    return new Damage(altered, unreadable, all);
  }

  /**
   * Returns the shards to leave out of a new database, or empty if the present one stays.
   *
   * <p>A shard is left out if its state can be had again. Otherwise its damaged state stays in use,
   * and with it the whole database, for as long as that hinders no other shard. A shard that may
   * yet be whole is never left out without that evidence.
   *
   * @param replaceable the damaged shards whose state can be had again
   */
  Optional<Set<Integer>> toLeaveOut(Set<Integer> replaceable) {
    SortedSet<Integer> lastCopies = new TreeSet<>(shards());
    lastCopies.removeAll(replaceable);
    if (inFiles().isEmpty()) {
      SortedSet<Integer> leftOut = new TreeSet<>(hindered);
      leftOut.removeAll(lastCopies);
      return leftOut.isEmpty() ? Optional.empty() : Optional.of(leftOut);
    }
    boolean hindersOthers = !lastCopies.containsAll(hindered);
    return lastCopies.isEmpty() || (hindersOthers && altered.containsAll(lastCopies))
        ? Optional.of(inFiles())
        : Optional.empty();
  }
}
