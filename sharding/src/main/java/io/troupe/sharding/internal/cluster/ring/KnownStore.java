package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's answer to a peer that has asked for its store, mostly a founder.
 *
 * @param listsFounder whether the founder is a member of that store, or would join it on its return
 * @param voters of that store's ring group
 */
public record KnownStore(long foundedMillis, boolean listsFounder, List<NodeId> voters) {
  public static KnownStore of(RingState state, NodeId founder) {
    boolean wouldJoin =
        RingRecords.nodes(state.getFounding()).contains(founder)
            && !state.getDrainedList().contains(founder.value());
    return new KnownStore(
        state.getFoundedMillis(),
        wouldJoin || RingRecords.nodes(state.getMembersList()).contains(founder),
        RingRecords.voters(state));
  }

  public String toText() {
    return foundedMillis
        + " "
        + listsFounder
        + " "
        + voters.stream().map(NodeId::value).collect(Collectors.joining(","));
  }

  /** Returns empty for a malformed text. Skips further words, which a later release may add. */
  public static Optional<KnownStore> parse(String text) {
    String[] words = text.split(" ", -1);
    try {
      return words.length < 3
          ? Optional.empty()
          : Optional.of(
              new KnownStore(
                  Long.parseLong(words[0]),
                  Boolean.parseBoolean(words[1]),
                  Stream.of(words[2].split(",", -1)).map(NodeId::new).toList()));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
