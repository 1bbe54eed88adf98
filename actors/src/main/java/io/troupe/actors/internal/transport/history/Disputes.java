package io.troupe.actors.internal.transport.history;

import io.troupe.actors.spi.OldCopies;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The peers that hold another history of some directory than this node does. No Raft message of
 * theirs counts here. Immutable; mostly empty.
 */
record Disputes(List<Dispute> all) {
  static final Disputes NONE = new Disputes(List.of());

  /**
   * The fork on whose other side a peer is.
   *
   * @param isWitness whether this node holds the lost history, and the peer that of the copy
   */
  record Dispute(NodeId peer, Fork fork, boolean isWitness) {
    NodeId copy() {
      return fork.copy().node();
    }

    OldCopies.Problem describe() {
      return fork.isLate()
          ? new OldCopies.Problem(
              OldCopies.Kind.WRITES_MAY_BE_LOST,
              copy(),
              "acknowledged writes may be lost: node "
                  + copy()
                  + " has voted with a stale disk before another node could detect that. The nodes"
                  + " that have detected it do not follow that node",
              "read \"A stale disk\" in docs/operate/recovery.md, and then run `troupe"
                  + " nodes admit "
                  + copy()
                  + " --old-copy`")
          : new OldCopies.Problem(
              OldCopies.Kind.OLD_COPY,
              copy(),
              "node "
                  + copy()
                  + " runs on a stale disk, and is ignored until it has recorded that its disk is"
                  + " stale",
              "wait, and if this lasts, check its disk");
    }
  }

  /** Returns these with what is now true of one peer and one directory. */
  Disputes with(NodeId peer, UUID directory, Optional<Dispute> dispute) {
    if (all.isEmpty() && dispute.isEmpty()) {
      return this;
    }
    List<Dispute> next = new ArrayList<>(all);
    next.removeIf(it -> it.peer().equals(peer) && it.fork().copy().directory().equals(directory));
    dispute.ifPresent(next::add);
    return new Disputes(List.copyOf(next));
  }

  Disputes without(NodeId peer) {
    return new Disputes(all.stream().filter(it -> !it.peer().equals(peer)).toList());
  }

  boolean has(NodeId peer) {
    return !all.isEmpty() && all.stream().anyMatch(it -> it.peer().equals(peer));
  }

  /**
   * Returns whether an old copy among these voters and the nodes on its side are a majority, which
   * may have gone on without the entries that this node has.
   */
  boolean isOutvotedAmong(List<NodeId> voters) {
    if (all.isEmpty()) {
      return false;
    }
    Set<NodeId> others = new HashSet<>();
    for (Dispute dispute : all) {
      if (dispute.isWitness()
          && dispute.fork().isLate()
          && voters.contains(dispute.copy())
          && !isOfClone(dispute.peer())) {
        others.add(dispute.copy());
        others.add(dispute.peer());
      }
    }
    return 2 * voters.stream().filter(others::contains).count() > voters.size();
  }

  /** Such a peer has worked with a later run of this very node. */
  private boolean isOfClone(NodeId peer) {
    return all.stream()
        .filter(it -> it.peer().equals(peer))
        .anyMatch(it -> it.fork().lost().incarnation() > it.fork().copy().incarnation());
  }

  /** Returns the peers that have gone on from an old copy, of which this node is a witness. */
  List<NodeId> onSideOfCopy() {
    return all.stream()
        .filter(it -> it.isWitness() && it.fork().isLate())
        .map(Dispute::peer)
        .distinct()
        .sorted()
        .toList();
  }
}
