package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.persistence.internal.settings.Section;
import org.slf4j.LoggerFactory;

/**
 * The bounds that all groups of a node share.
 *
 * @param heap that they follow
 * @param logBytes of their logs
 * @param requestBytes of the requests that wait for their outcome
 * @param snapshotBytes of the snapshots that are on their way to other nodes
 * @param journalBytes that the journal takes at once
 * @param journalEvents that the journal takes at once
 */
record BudgetSettings(
    Heap heap,
    long logBytes,
    long requestBytes,
    long snapshotBytes,
    long journalBytes,
    int journalEvents) {
  private static final String JOURNAL = "troupe.persistence.leveldb.journal";

  /** Returns the bytes that other nodes' bulk calls may hold on this node. */
  long bulkCallBytes() {
    return Math.max(8 << 20, heap.budget(64 << 20));
  }

  /** Logs the budgets that do not fit into the heap. */
  static void warnOfOversized(Config system) {
    Heap.oversizedBudgets(
            system,
            "troupe.budget.log-bytes",
            "troupe.budget.request-bytes",
            "troupe.budget.snapshot-bytes",
            JOURNAL + ".max-queued-bytes")
        .forEach(LoggerFactory.getLogger(BudgetSettings.class)::warn);
  }

  /**
   * Reads the settings.
   *
   * @throws TroupeConfigurationException naming the key and the fix
   */
  static BudgetSettings read(Config system) {
    Section budget = Section.of(system, "troupe.budget", TroupeConfigurationException::new);
    Section journal = Section.of(system, JOURNAL, TroupeConfigurationException::new);
    return new BudgetSettings(
        Heap.of(system),
        budget.budget("log-bytes", 1),
        budget.queue("request-bytes"),
        budget.budget("snapshot-bytes", 1),
        journal.budget("max-queued-bytes", 1),
        journal.heapFor("max-queued-events").budget(journal.count("max-queued-events")));
  }
}
