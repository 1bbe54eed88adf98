package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says how two foundings differ, by the keys of the configuration. */
public final class FoundingDifference {
  private static final Logger LOG = LoggerFactory.getLogger(FoundingDifference.class);

  private FoundingDifference() {}

  /**
   * Logs how a node's configuration differs from its store.
   *
   * @param state confirmed by the ring group: an older state may lack a change of the replicas
   */
  static void log(NodeId self, RingSettings settings, RingState state) {
    Founding here = RingRecords.lasting(settings.founding());
    Founding stored = RingRecords.lasting(state.getFounding());
    if (state.getReplicas() != 0) {
      stored = stored.toBuilder().setReplicas(here.getReplicas()).build();
      if (here.getReplicas() != state.getReplicas()) {
        LOG.info(
            "The store keeps {} replicas of each shard. troupe.sharding.replicas = {} counts only"
                + " for a new store, such as one that a backup is restored into",
            state.getReplicas(),
            here.getReplicas());
      }
    }
    if (RingRecords.nodes(stored).contains(self) && !stored.equals(here)) {
      LOG.error(
          "The configuration of this node differs from what the cluster was bootstrapped with: {}."
              + " The cluster keeps its stored settings; correct the configuration{}",
          between(here, stored),
          here.getReplicas() == stored.getReplicas()
              ? ""
              : ", or change the store with `troupe replicas`");
    }
  }

  /**
   * Returns the settings of {@code there} that differ.
   *
   * @param here what this node's configuration says
   */
  public static String between(Founding here, Founding there) {
    List<String> found = new ArrayList<>();
    if (here.getShards() != there.getShards()) {
      found.add("troupe.sharding.shards = " + there.getShards() + ", not " + here.getShards());
    }
    if (here.getReplicas() != there.getReplicas()) {
      found.add(
          "troupe.sharding.replicas = " + there.getReplicas() + ", not " + here.getReplicas());
    }
    if (!here.getHash().equals(there.getHash())) {
      found.add("the hash " + there.getHash() + ", not " + here.getHash() + " of this release");
    }
    if (!here.getMembersList().equals(there.getMembersList())) {
      found.add("troupe.sharding.founding-nodes = " + members(there) + ", not " + members(here));
    }
    return String.join(", and ", found);
  }

  private static String members(Founding founding) {
    return founding.getMembersList().stream()
        .map(member ->
            member.getWeight() == 1 && member.getRack().equals("unnamed")
                ? member.getNode()
                : member.getNode()
                    + " (weight "
                    + member.getWeight()
                    + ", rack "
                    + member.getRack()
                    + ")")
        .toList()
        .toString();
  }
}
