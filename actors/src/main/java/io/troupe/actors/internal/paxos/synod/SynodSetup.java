package io.troupe.actors.internal.paxos.synod;

import io.troupe.actors.internal.paxos.RoleContext;
import io.troupe.protocols.paxos.ProposerSettings;
import io.troupe.protocols.paxos.SynodMembers;

/**
 * The settings that the roles of one synod on one node share.
 *
 * @param synod who takes part
 * @param requestTimeoutNanos how long a caller waits for the decision
 */
public record SynodSetup(
    RoleContext context, SynodMembers synod, ProposerSettings settings, long requestTimeoutNanos) {}
