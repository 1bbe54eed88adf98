package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.Checks;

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
    return new BudgetSettings(
        Checks.positiveBytes(system, "troupe.budget.log-bytes"),
        Checks.positiveBytes(system, "troupe.budget.request-bytes"),
        Checks.positiveBytes(system, "troupe.budget.snapshot-bytes"),
        Checks.positiveBytes(system, JOURNAL + ".max-queued-bytes"),
        Checks.atLeastOne(system, JOURNAL + ".max-queued-events"));
  }
}
