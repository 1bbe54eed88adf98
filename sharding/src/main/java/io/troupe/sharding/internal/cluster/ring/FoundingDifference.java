package io.troupe.sharding.internal.cluster.ring;

import io.troupe.sharding.internal.proto.ring.Founding;
import java.util.ArrayList;
import java.util.List;

/** Says how two foundings differ, by the keys of the configuration. */
final class FoundingDifference {
  private FoundingDifference() {}

  /**
   * @param here what this node's configuration says
   */
  static String between(Founding here, Founding there) {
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
        .map(
            member ->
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
