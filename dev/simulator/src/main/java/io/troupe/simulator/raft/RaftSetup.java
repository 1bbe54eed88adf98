package io.troupe.simulator.raft;

import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftSettings;
import io.troupe.simulator.group.World;

/** Holds what the nodes of a Raft group share, beside what the nodes of all protocols share. */
record RaftSetup(
    World world,
    RaftSettings settings,
    boolean leases,
    Members configured,
    RaftSubject subject,
    Invariants invariants,
    RaftClients clients,
    Operator operator) {}
