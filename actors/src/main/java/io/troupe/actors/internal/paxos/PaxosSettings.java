package io.troupe.actors.internal.paxos;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.MessageSize;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.protocols.paxos.ProposerSettings;
import io.troupe.protocols.paxos.register.RegisterSettings;

/**
 * The bounds of synods and registers on this node, from {@code troupe.paxos}.
 *
 * @param register its proposer's bounds are those of synods, too
 * @param maxPendingRequests requests of this node that wait for their outcome
 * @param maxPendingBytes encoded values of this node that wait, in bytes
 * @param compactAfterEvents events in the journal of a register's acceptor, before it is compacted
 */
public record PaxosSettings(
    RegisterSettings register,
    int maxPendingRequests,
    long maxPendingBytes,
    int compactAfterEvents) {
  private static final String SECTION = "troupe.paxos";

  /** Rounds that a synod reserves at a time: one decision needs few ballots. */
  private static final int RESERVED_BY_SYNODS = 1;

  /**
   * Reads the bounds from the configuration of an ActorSystem.
   *
   * @throws TroupeConfigurationException naming the key and the fix
   */
  public static PaxosSettings read(Config system) {
    Section paxos = Section.of(system, SECTION, TroupeConfigurationException::new);
    int maxPending = paxos.count("max-pending-requests");
    int maxValueBytes = MessageSize.read(paxos, "max-value-bytes");
    return new PaxosSettings(
        new RegisterSettings(
            proposer(paxos),
            paxos.nanos("request-timeout"),
            maxPending + 1, // one is a collection
            paxos.number("sticky-keys", 0),
            maxValueBytes,
            paxos.count("max-keys"),
            paxos.bytes("max-total-bytes", 1)),
        maxPending,
        paxos.queue("max-pending-bytes"),
        paxos.count("compact-after-events"));
  }

  private static ProposerSettings proposer(Section paxos) {
    long shortest = paxos.nanos("min-backoff");
    long longest = paxos.nanos("max-backoff");
    paxos.require(
        longest / 2 >= shortest,
        "max-backoff",
        "use at least twice troupe.paxos.min-backoff (%d ms)".formatted(shortest / 1_000_000));
    return new ProposerSettings(
        paxos.nanos("resend-interval"), shortest, longest, paxos.count("reserved-rounds"));
  }

  /** The bounds of a synod's proposer and learner. */
  public ProposerSettings synod() {
    ProposerSettings shared = register.proposer();
    return new ProposerSettings(
        shared.resendNanos(),
        shared.minBackoffNanos(),
        shared.maxBackoffNanos(),
        RESERVED_BY_SYNODS);
  }

  public long requestTimeoutNanos() {
    return register.operationTimeoutNanos();
  }

  /** The bounds of what waits on this node. */
  public Callers.Bounds callers() {
    return new Callers.Bounds(
        maxPendingRequests,
        maxPendingBytes,
        register.maxValueBytes(),
        SECTION + ".max-value-bytes",
        requestTimeoutNanos());
  }
}
