package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;

/** Lists the persistence ids of other plugins. */
public final class SourceIds {
  private SourceIds() {}

  /** Blocks, gives each id at least once, and returns sentences that say what may be missing. */
  public static List<String> list(ActorSystem system, CopySource source, Consumer<String> each) {
    try (Tables tables = new Tables(system, source)) {
      SourceIndex index = SourceIndex.of(system, source, tables);
      KnownJournal.requireAllIds(system, source);
      source.ids().forEach(each);
      index.listEvents((id, highest) -> each.accept(id));
      index.listSnapshots(each);
      index.listStates((id, tag, timestamp) -> each.accept(id));
      return index.warnings();
    }
  }
}
