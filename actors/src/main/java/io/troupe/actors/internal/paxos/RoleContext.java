package io.troupe.actors.internal.paxos;

import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.AcceptorMembership;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The values that all roles of one node in one synod, or in registers of one name, share.
 *
 * @param id of the synod or the registers
 * @param beginPermit whether this node's acceptor may begin, where no acceptor is a member yet
 * @param supervisor is told when a role cannot go on
 */
public record RoleContext(
    GroupId id,
    NodeId self,
    Surroundings surroundings,
    BooleanSupplier beginPermit,
    RoleMail mail,
    ActorRef<SupervisorCommand> supervisor) {
  /** Returns a number for this start of an acceptor, larger than that of any earlier one. */
  public long newIncarnation(AcceptorMembership remembered) {
    return Math.max(remembered.log() / 2 + 1, surroundings.currentTimeMillis());
  }
}
