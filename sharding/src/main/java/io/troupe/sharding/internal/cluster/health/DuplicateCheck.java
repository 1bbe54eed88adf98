package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.Duplicate;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.util.List;

/** Words a second process with the id of a node, alike on all nodes. Pure. */
final class DuplicateCheck {
  private DuplicateCheck() {}

  static Finding finding(Duplicate duplicate) {
    return FindingCode.DUPLICATE_NODE_ID.of(
        List.of(duplicate.node()),
        "the process at %s takes no part in the store: it has the id of node %s at %s"
            .formatted(duplicate.address(), duplicate.node(), duplicate.holderAddress()),
        "stop that process, or start it with its own troupe.node-id and an empty troupe.data-dir."
            + " If it is meant to be that node, stop the other one first, and then restart it");
  }
}
