package io.troupe.actors.internal.paxos;

import io.troupe.actors.internal.common.JournalPlugin;

/**
 * The journal that keeps the events of one role.
 *
 * @param persistenceId of this role alone, on this node alone
 */
public record RoleJournal(String persistenceId, JournalPlugin plugin) {}
