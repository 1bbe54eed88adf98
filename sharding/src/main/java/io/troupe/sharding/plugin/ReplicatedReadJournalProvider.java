package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.persistence.internal.settings.PluginSections;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.ReadJournalProvider;

/** The plugin {@code troupe.sharding.query}; Pekko creates it. */
public final class ReplicatedReadJournalProvider implements ReadJournalProvider {
  private final ReplicatedReadJournal journal;
  private final Persistence persistence;

  public ReplicatedReadJournalProvider(ExtendedActorSystem system, Config config) {
    PekkoVersion.requireQueries();
    this.journal =
        config.hasPath(PluginSections.REPLACED_CLASS)
            ? new ReplicatedReadJournal.UseAnInterfaceSuchAsEventsByTagQuery(system, config)
            : new ReplicatedReadJournal(system, config);
    this.persistence = Persistence.get(system);
  }

  @Override
  public ScalaReplicatedReadJournal scaladslReadJournal() {
    return journal instanceof ReplicatedReadJournal.UseAnInterfaceSuchAsEventsByTagQuery
        ? new ScalaReplicatedReadJournal.UseAnInterfaceSuchAsEventsByTagQuery(journal, persistence)
        : new ScalaReplicatedReadJournal(journal, persistence);
  }

  @Override
  public ReplicatedReadJournal javadslReadJournal() {
    return journal;
  }
}
