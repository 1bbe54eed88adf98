package io.troupe.sharding.internal.cluster.ring;

import io.troupe.sharding.internal.proto.ring.Member;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node a member, which takes shards, unless it is a guest or drained. */
final class OwnMembership {
  private static final Logger LOG = LoggerFactory.getLogger(OwnMembership.class);

  private final Member self;
  private final LocalNode.Role role;

  OwnMembership(Member self, LocalNode.Role role) {
    this.self = self;
    this.role = role;
  }

  /** Returns the command that makes this node a member with its weight and rack, if it is none. */
  Optional<RingCommand> join(RingState state) {
    return takesShards(state) && !isDrained(state) && !state.getMembersList().contains(self)
        ? Optional.of(RingCommand.newBuilder().setJoin(self).build())
        : Optional.empty();
  }

  private boolean takesShards(RingState state) {
    return switch (role) {
      case HOLDER -> true;
      case SPARE -> state.getMembersCount() < RingRecords.replicas(state);
      case GUEST -> false;
    };
  }

  void changed(RingState before, RingState now) {
    if (isDrained(now) && !isDrained(before)) {
      LOG.info("This node is drained: it takes no shards until it is admitted again");
    }
  }

  private boolean isDrained(RingState state) {
    return state.getDrainedList().contains(self.getNode());
  }
}
