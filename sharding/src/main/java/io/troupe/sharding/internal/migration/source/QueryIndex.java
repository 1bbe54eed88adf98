package io.troupe.sharding.internal.migration.source;

import com.typesafe.config.Config;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.source.SourceIndex.StateListener;
import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStorePagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** The index that Pekko's queries give: it knows only the tags that the user names. */
final class QueryIndex {
  private static final int IDS_IN_PAGE = 10_000;
  private static final String FIX = "name them with --ids in a copy job (CopySource.withIds)";

  private static final int QUERIES_MADE_AT_ONCE = 512;
  private static final int QUERIES_RUN_AT_ONCE = 16;

  private record Found(String id, long number, String tag, Offset offset) {}

  private final ActorSystem system;
  private final CopySource source;
  private final Set<String> warnings = new LinkedHashSet<>();
  private @Nullable Object readJournal;

  /**
   * @param readJournal null for the one of the source
   */
  QueryIndex(ActorSystem system, CopySource source, @Nullable Object readJournal) {
    this.readJournal = readJournal;
    this.system = system;
    this.source = source;
  }

  private <T> Optional<T> query(Class<T> kind) {
    if (readJournal == null) {
      Config config = system.settings().config();
      readJournal =
          source
              .readJournal()
              .or(() -> source.journal().flatMap(id -> OtherPlugins.readJournalOf(config, id)))
              .map(id -> OtherPlugins.readJournal(system, id))
              .orElse(null);
    }
    return Optional.ofNullable(readJournal).filter(kind::isInstance).map(kind::cast);
  }

  void listEvents(Consumer<String> each) {
    Optional<CurrentPersistenceIdsQuery> ids =
        source.journal().filter(id -> KnownJournal.keepsNoIds(system, id)).isPresent()
            ? Optional.empty()
            : query(CurrentPersistenceIdsQuery.class);
    ids.ifPresent(query ->
        BlockingStreams.forEach(
            system,
            query.currentPersistenceIds().filterNot(id -> OtherPlugins.isTagOfLeveldb(query, id)),
            each));
    source.journal().ifPresent(journal -> noteIds(journal, ids.isPresent()));
  }

  private void noteIds(String plugin, boolean isListed) {
    Optional<String> hidden = KnownJournal.hiddenIds(system, plugin);
    if (isListed && hidden.isPresent()) {
      warnings.add(hidden.get() + ": those that are not named may stay behind");
    } else if (isListed) {
      warnings.add(
          "%s may not list ids whose events or state are deleted, and that have a snapshot: %s"
              .formatted(plugin, FIX));
    } else if (source.ids().isEmpty()) {
      throw new IllegalArgumentException(plugin + " cannot list its persistence ids: " + FIX);
    } else {
      warnings.add(plugin + " cannot list its persistence ids: only the named ones were read");
    }
  }

  void listStates(String plugin, StateListener each) {
    DurableStateStore<Object> store = OtherPlugins.stateStore(system, plugin);
    boolean hasTags = false;
    if (store instanceof DurableStateStoreQuery<Object> byTag) {
      hasTags = !tags().isEmpty();
      for (String tag : tags()) {
        BlockingStreams.forEach(
            system,
            byTag.currentChanges(tag, Offset.noOffset()),
            change -> {
              if (change instanceof UpdatedDurableState<Object> state) {
                each.found(state.persistenceId(), tag, state.timestamp());
              }
            });
      }
    } else if (!tags().isEmpty()) {
      warnings.add(plugin + " has no query by tag: its states arrive without tags");
    }
    if (store instanceof DurableStateStorePagedPersistenceIdsQuery<Object> paged) {
      listPages(paged, each);
    } else if (hasTags) {
      warnings.add(plugin + " cannot list the states that have none of the named tags: " + FIX);
    } else {
      noteIds(plugin, /* isListed= */ false);
    }
  }

  private void listPages(
      DurableStateStorePagedPersistenceIdsQuery<Object> store, StateListener to) {
    List<String> page = new ArrayList<>();
    do {
      Optional<String> last = page.stream().reduce((earlier, later) -> later);
      page.clear();
      BlockingStreams.forEach(system, store.currentPersistenceIds(last, IDS_IN_PAGE), page::add);
      page.forEach(id -> to.found(id, "", 0));
    } while (page.size() == IDS_IN_PAGE);
  }

  boolean missesNamedTags() {
    return !tags().isEmpty()
        && query(CurrentEventsByTagQuery.class).isEmpty()
        && source
            .stateStore()
            .filter(id -> OtherPlugins.stateStore(system, id) instanceof DurableStateStoreQuery)
            .isEmpty();
  }

  private List<String> tags() {
    return source.tags().orElse(Set.of()).stream().filter(tag -> !tag.isEmpty()).sorted().toList();
  }

  /**
   * A query of Cassandra ends some seconds after it was made, whenever it runs. So many queries are
   * made at once and share that wait, while few run at once and hold pages in memory.
   */
  boolean scan(PlaceListener each) {
    List<String> tags = tags();
    if (source.journal().isEmpty() || tags.isEmpty()) {
      return false;
    } else if (query(CurrentEventsByTagQuery.class).isEmpty()) {
      warnings.add(source.journal().get() + " has no query by tag: its events arrive without tags");
      return false;
    }
    for (List<String> some :
        tags.stream().gather(Gatherers.windowFixed(QUERIES_MADE_AT_ONCE)).toList()) {
      List<Source<Found, NotUsed>> queries = some.stream().map(this::eventsOf).toList();
      BlockingStreams.forEach(
          system,
          Source.from(queries).flatMapMerge(QUERIES_RUN_AT_ONCE, query -> query),
          OtherPlugins.TIMEOUT.multipliedBy(queries.size()),
          event -> {
            warnIfUnknown(event.offset());
            each.found(event.id(), event.number(), event.tag(), event.offset());
          });
    }
    return true;
  }

  private Source<Found, NotUsed> eventsOf(String tag) {
    return query(CurrentEventsByTagQuery.class)
        .orElseThrow()
        .currentEventsByTag(tag, Offset.noOffset())
        .map(event -> new Found(event.persistenceId(), event.sequenceNr(), tag, event.offset()));
  }

  private void warnIfUnknown(Offset end) {
    if (!(end instanceof Sequence
        || end instanceof TimeBasedUUID
        || Offset.noOffset().equals(end))) {
      warnings.add(
          ("%s has offsets of %s, which Troupe cannot translate. Events of different ids may lose"
                  + " their order. Give each projection the offset of its tag's last event in"
                  + " Troupe, after the last copy job and before any entity writes")
              .formatted(source.journal().orElseThrow(), end.getClass()));
    }
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }
}
