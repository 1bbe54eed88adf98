package io.troupe.bench.events;

import io.troupe.sharding.ReplicatedSharding;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** The place where entities keep their events, and its settings. */
public enum Store {
  TROUPE(
      "troupe.sharding.query",
      """
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      pekko.persistence.state.plugin = troupe.sharding.durable-state
      """),

  /** The plugin as an operator tunes it, with no limit that the load could reach. */
  POSTGRESQL(
      "jdbc-read-journal",
      """
      pekko.persistence.journal.plugin = jdbc-journal
      pekko.persistence.snapshot-store.plugin = jdbc-snapshot-store
      pekko.persistence.state.plugin = jdbc-durable-state-store
      jdbc-journal {
        use-shared-db = slick
        bufferSize = 100000
        circuit-breaker.call-timeout = 90s
        # Few writers make large batches, and a reply need not wait for other entities' replies.
        parallelism = 2
        write-response-global-order = off
        replayBatchSize = 2000
      }
      jdbc-durable-state-store.use-shared-db = slick
      jdbc-snapshot-store { use-shared-db = slick, circuit-breaker.call-timeout = 90s }
      jdbc-read-journal {
        use-shared-db = slick
        refresh-interval = 100ms
        # A gap in the offsets is still awaited for 10 s.
        journal-sequence-retrieval { query-delay = 100ms, max-tries = 100 }
      }
      pekko.projection.jdbc {
        dialect = postgres-dialect
        blocking-jdbc-dispatcher.thread-pool-executor.fixed-pool-size = 4
      }
      pekko-persistence-jdbc.shared-databases.slick {
        profile = "slick.jdbc.PostgresProfile$"
        db { driver = org.postgresql.Driver, queueSize = 100000 }
        db { numThreads = 10, minConnections = 10, maxConnections = 10 }
      }
      """);

  static final String URL = "pekko-persistence-jdbc.shared-databases.slick.db.url";
  static final String UNDER_LEASE = "troupe.sharding.entities.under-lease";

  private final String readJournal;
  private final String settings;

  Store(String readJournal, String settings) {
    this.readJournal = readJournal;
    this.settings = settings;
  }

  public ClusterSharding sharding(ActorSystem<?> system) {
    return this == TROUPE ? ReplicatedSharding.get(system) : ClusterSharding.get(system);
  }

  /** Returns the id of the read journal. */
  String readJournal() {
    return readJournal;
  }

  /** Returns its settings as HOCON. */
  String settings() {
    return this == TROUPE
        ? settings + UNDER_LEASE + " = [" + Account.UNDER_LEASE.name() + "]"
        : settings;
  }
}
