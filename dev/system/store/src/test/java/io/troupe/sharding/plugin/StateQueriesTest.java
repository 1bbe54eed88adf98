package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.persistence.contract.Streams;
import io.troupe.persistence.contract.Streams.Live;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.rig.NodeSettings;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.scaladsl.CurrentLastSequenceNumberByPersistenceIdQuery;
import org.apache.pekko.persistence.query.scaladsl.DurableStateStorePagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.scaladsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.query.scaladsl.PagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.typed.scaladsl.DurableStateStoreBySliceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;
import scala.jdk.javaapi.FutureConverters;

/** Changes of durable states, and pages of persistence ids. */
@Tag("ci")
class StateQueriesTest extends OnJournal {
  private static final Offset START = Offset.noOffset();

  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }

  private ReplicatedStateStore states() {
    return DurableStateStoreRegistry.get(journal.system())
        .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER);
  }

  private <T> List<T> all(Source<T, NotUsed> source) {
    return Streams.all(source, journal.system());
  }

  /** Returns a name for this test's entity type and tag. */
  private String type() {
    return id.replace('|', '-');
  }

  private void put(String entity, long revision, Object value) {
    get(states().upsertObject(type() + "|" + entity, revision, value, type()));
  }

  private static List<String> described(List<DurableStateChange<Object>> changes) {
    return changes.stream()
        .map(change ->
            change.persistenceId().substring(change.persistenceId().indexOf('|') + 1)
                + (change instanceof UpdatedDurableState<Object> updated
                    ? updated.revision() + "=" + updated.value()
                    : ((DeletedDurableState<Object>) change).revision() + " deleted"))
        .toList();
  }

  @Test
  void each_state_comes_once_with_its_last_change_and_a_query_resumes_after_any_offset() {
    List.of("a", "b", "c", "d", "e").forEach(entity -> put(entity, 1, "first"));
    put("a", 2, "second");
    get(states().deleteObject(type() + "|b", 2));
    get(states().upsertObject(type() + "|c", 2, "moved", "another tag"));

    var tagged = all(states().currentChanges(type(), START));
    var ofType = all(states().currentChangesBySlices(type(), 0, 1023, START));

    assertThat(described(tagged))
        .containsExactlyInAnyOrder("d1=first", "e1=first", "a2=second", "b2 deleted");
    assertThat(described(ofType)).hasSize(5).contains("c2=moved", "b2 deleted");
    assertThat(ofType.stream().map(it -> ((Sequence) it.offset()).value())).isSorted();
    for (int i = 0; i < tagged.size(); i++) {
      assertThat(described(all(states().currentChanges(type(), tagged.get(i).offset()))))
          .isEqualTo(described(tagged.subList(i + 1, tagged.size())));
    }
  }

  @Test
  void live_queries_give_each_change_to_those_who_want_it() {
    int slice = states().sliceForPersistenceId(type() + "|a");
    put("a", 1, "first");
    var tagged = new Live<>(states().changes(type(), START), journal.system());
    var inSlice =
        new Live<>(states().changesBySlices(type(), slice, slice, START), journal.system());
    assertThat(described(tagged.take(1))).containsExactly("a1=first");
    assertThat(described(inSlice.take(1))).containsExactly("a1=first");

    put("b", 1, "first");
    assertThat(described(tagged.take(1))).containsExactly("b1=first");
    get(states().deleteObject(type() + "|a", 2));

    assertThat(described(tagged.take(1))).containsExactly("a2 deleted");
    assertThat(described(inSlice.take(1))).containsExactly("a2 deleted");
  }

  @Test
  void states_that_fill_several_messages_come_whole() {
    List<String> values = List.of("a".repeat(300_000), "b".repeat(100_000), "c".repeat(100_000));
    IntStream.range(0, 9).forEach(i -> put("e" + i, 1, values.get(i % 3)));

    var changes = all(states().currentChanges(type(), START));

    assertThat(changes.stream().map(it -> ((UpdatedDurableState<Object>) it).value()))
        .hasSize(9)
        .hasSameElementsAs(values);
  }

  private List<String> inPages(BiFunction<Optional<String>, Long, Source<String, NotUsed>> query) {
    List<String> ids = new ArrayList<>();
    List<String> page = all(query.apply(Optional.empty(), 4L));
    while (!page.isEmpty()) {
      assertThat(page).hasSizeLessThanOrEqualTo(4);
      ids.addAll(page);
      page = all(query.apply(Optional.of(page.get(page.size() - 1)), 4L));
    }
    return ids.stream().filter(it -> it.startsWith(type() + "|")).toList();
  }

  @Test
  void pages_of_ids_have_each_id_once() {
    List<String> ids = IntStream.range(0, 14).mapToObj(i -> type() + "|" + i).toList();
    ids.forEach(each -> journal.write(each, WRITER, 1, 1));
    IntStream.range(0, 15).forEach(i -> put("" + i, 1, "state"));
    get(states().deleteObject(type() + "|14", 2));
    ReplicatedReadJournal events =
        PersistenceQuery.get(journal.system())
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);

    assertThat(inPages(events::currentPersistenceIds)).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(inPages(states()::currentPersistenceIds)).containsExactlyInAnyOrderElementsOf(ids);
    assertThatThrownBy(() -> events.currentPersistenceIds(Optional.empty(), 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void scala_has_the_same_queries() {
    put("a", 1, "first");
    journal.write(id, WRITER, 1, 3);
    var stores = DurableStateStoreRegistry.get(journal.system());
    DurableStateStoreQuery<Object> byTag = stores.durableStateStoreFor("");
    DurableStateStoreBySliceQuery<Object> bySlices = stores.durableStateStoreFor("");
    DurableStateStorePagedPersistenceIdsQuery<Object> stateIds = stores.durableStateStoreFor("");
    var journals = PersistenceQuery.get(journal.system());
    PagedPersistenceIdsQuery ids = journals.readJournalFor(ReplicatedReadJournal.IDENTIFIER);
    CurrentLastSequenceNumberByPersistenceIdQuery last =
        journals.readJournalFor(ReplicatedReadJournal.IDENTIFIER);

    for (var changes :
        List.of(
            byTag.currentChanges(type(), START),
            byTag.changes(type(), START),
            bySlices.currentChangesBySlices(type(), 0, 1023, START),
            bySlices.changesBySlices(type(), 0, 1023, START))) {
      assertThat(described(all(changes.asJava().take(1)))).containsExactly("a1=first");
    }
    assertThat(all(stateIds.currentPersistenceIds(Option.empty(), Long.MAX_VALUE).asJava()))
        .contains(type() + "|a");
    assertThat(all(ids.currentPersistenceIds(Option.empty(), Long.MAX_VALUE).asJava()))
        .contains(id);
    assertThat(get(FutureConverters.asJava(last.currentLastSequenceNumberByPersistenceId(id))))
        .isEqualTo(Option.apply(3L));
  }

  @Test
  void states_that_were_stored_without_offsets_are_found(@TempDir Path elsewhere)
      throws IOException {
    String data = "troupe.data-dir = \"%s\"\n".formatted(elsewhere);
    restartWith(data);
    Shards shards = get(StoreNode.get(Adapter.toTyped(journal.system())).shards().open());
    shards.all().forEach(shard -> get(shard.pass(1))); // so that each log has an entry
    StateRecord old =
        StateRecord.newBuilder()
            .setRevision(1)
            .setTag(type())
            .setState(new PayloadCodec(journal.system()).serialize("old"))
            .build();
    List<String> ids = IntStream.range(0, 700).mapToObj(i -> type() + "|" + i).toList();
    StateDatabase.Changes stored = new StateDatabase.Changes();
    ids.forEach(it -> stored.put(new ShardKeys(shards.numberOf(it)).state(it), old.toByteArray()));
    stop();
    try (StateDatabase database =
        StateDirectory.open(elsewhere.resolve("shards"), StateOptions.ofBuffer(1 << 20))) {
      for (Shard shard : shards.all()) { // a state that has applied nothing is discarded
        byte[] applied = new ShardKeys(shard.number()).applied();
        if (database.get(applied).isEmpty()) {
          stored.put(applied, ByteBuffer.allocate(Long.BYTES).putLong(1).array());
        }
      }
      database.write(stored);
      long mark = database.mark();
      Waiting.untilAsserted(() -> assertThat(isDurable(database, mark)).isTrue());
    }

    restartWith(data);

    assertThat(all(states().currentChanges(type(), START).map(it -> it.persistenceId())))
        .containsExactlyInAnyOrderElementsOf(ids);
  }

  private static boolean isDurable(StateDatabase database, long mark) {
    try {
      return database.isDurable(mark);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
