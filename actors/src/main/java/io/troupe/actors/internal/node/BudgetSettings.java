package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.Section;

/**
 * The bounds that all groups of a node share.
 *
 * @param logBytes of their logs
 * @param requestBytes of the requests that wait for their outcome
 * @param snapshotBytes of the snapshots that are on their way to other nodes
 * @param journalBytes that the journal takes at once
 * @param journalEvents that the journal takes at once
 */
record BudgetSettings(
    long logBytes, long requestBytes, long snapshotBytes, long journalBytes, int journalEvents) {
  private static final String JOURNAL = "troupe.persistence.leveldb.journal";

  /**
   * Reads the settings.
   *
   * @throws TroupeConfigurationException naming the key and the fix
   */
  static BudgetSettings read(Config system) {
    Section budget = Section.of(system, "troupe.budget", TroupeConfigurationException::new);
    Section journal = Section.of(system, JOURNAL, TroupeConfigurationException::new);
    return new BudgetSettings(
        budget.bytes("log-bytes", 1),
        budget.bytes("request-bytes", 1),
        budget.bytes("snapshot-bytes", 1),
        journal.bytes("max-queued-bytes", 1),
        journal.count("max-queued-events"));
  }
}
