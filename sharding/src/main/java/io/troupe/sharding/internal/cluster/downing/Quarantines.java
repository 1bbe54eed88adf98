package io.troupe.sharding.internal.cluster.downing;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The quarantines of this member, by the uid of the other side. Artery carries nothing between two
 * members after one has quarantined the other, until one of them restarts. Pekko tells of its own
 * quarantine only once, and the other side may join the cluster afterwards. Belongs to {@link
 * Downing}.
 */
final class Quarantines {
  /** The number of quarantines that are kept in each direction. */
  private static final int MAX_KEPT = 1_000;

  private final Set<Long> byOthers = new LinkedHashSet<>();
  private final Set<Long> own = new LinkedHashSet<>();

  void add(long uid, boolean isByOther) {
    Set<Long> uids = isByOther ? byOthers : own;
    if (uids.add(uid) && uids.size() > MAX_KEPT) {
      uids.remove(uids.iterator().next());
    }
  }

  /** Returns the members that have quarantined this one. */
  Set<Long> accusers(Set<Long> members) {
    return among(byOthers, members);
  }

  /** Returns the members that are in quarantine with this one, whichever side began it. */
  Set<Long> partners(Set<Long> members) {
    Set<Long> partners = accusers(members);
    partners.addAll(own(members));
    return partners;
  }

  /** Returns the members that this one has quarantined. */
  Set<Long> own(Set<Long> members) {
    return among(own, members);
  }

  /** Returns the same with those that are no members, such as the removed ones. */
  Set<Long> own() {
    return Set.copyOf(own);
  }

  private static Set<Long> among(Set<Long> uids, Set<Long> members) {
    Set<Long> both = new HashSet<>(members);
    both.retainAll(uids);
    return both;
  }
}
