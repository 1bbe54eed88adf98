package io.troupe.sharding.internal.migration.rehearsal;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.persistence.state.scaladsl.DurableStateStore;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.FutureConverters;
import scala.jdk.javaapi.OptionConverters;

/** The plugins of a source, whichever ones a behavior names itself. Thread-safe. */
final class SourceStores implements TrialRecovery.Stores {
  private static final String NO_SNAPSHOTS = "pekko.persistence.no-snapshot-store";

  private final ActorSystem system;
  private final CopySource source;
  private final @Nullable String journal;

  SourceStores(ActorSystem system, CopySource source) {
    this.system = system;
    this.source = source;
    if (source.journal().isEmpty() && source.stateStore().isEmpty()) {
      throw new IllegalArgumentException("the source has no plugin: name a journal or state store");
    }
    OtherPlugins.check(system, source);
    this.journal = source.journal().map(id -> OtherPlugins.journalToRead(system, id)).orElse(null);
  }

  @Override
  public Plugin journal(Plugin own, Plugin ownSnapshots) {
    if (journal == null) {
      throw lacks("journal", "withJournal");
    }
    return new Plugin(journal, own.config());
  }

  @Override
  public Plugin snapshotStore(Plugin own) {
    return new Plugin(source.snapshotStore().orElse(NO_SNAPSHOTS), own.config());
  }

  @Override
  public CompletionStage<GetObjectResult<Object>> state(String id) {
    // A behavior asks the store for Scala, and a plugin need not have the other.
    DurableStateStore<Object> store =
        DurableStateStoreRegistry.get(system)
            .durableStateStoreFor(
                source.stateStore().orElseThrow(() -> lacks("state store", "withStateStore")));
    return FutureConverters.asJava(store.getObject(id))
        .thenApply(it -> new GetObjectResult<>(OptionConverters.toJava(it.value()), it.revision()));
  }

  private static IllegalArgumentException lacks(String plugin, String method) {
    return new IllegalArgumentException(
        "the source has no %s: name one with CopySource.%s".formatted(plugin, method));
  }
}
