package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.sharding.internal.node.plugins.journal.StandIns;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.ReadJournalProvider;

/** The plugin {@code troupe.sharding.query}; Pekko creates it. */
public final class ReplicatedReadJournalProvider implements ReadJournalProvider {
  private final ReplicatedReadJournal journal;
  private final Persistence persistence;

  public ReplicatedReadJournalProvider(ExtendedActorSystem system, Config config, String path) {
    PekkoVersion.requireQueries();
    StandIns.requireCopied(system.settings().config(), config, path);
    this.journal = ReplicatedReadJournal.of(system, config);
    this.persistence = Persistence.get(system);
  }

  @Override
  public ScalaReplicatedReadJournal scaladslReadJournal() {
    return ScalaReplicatedReadJournal.of(journal, persistence);
  }

  @Override
  public ReplicatedReadJournal javadslReadJournal() {
    return journal;
  }
}
