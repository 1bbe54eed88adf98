package io.troupe.actors.internal.paxos.register;

import io.troupe.actors.internal.paxos.RoleContext;
import io.troupe.protocols.paxos.register.RegisterSettings;
import io.troupe.protocols.quorum.QuorumSystem;

/** The setup that the roles of replicated registers on one node share. */
public record RegisterSetup(RoleContext context, QuorumSystem quorums, RegisterSettings settings) {}
