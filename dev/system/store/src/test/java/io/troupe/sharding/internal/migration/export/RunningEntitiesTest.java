package io.troupe.sharding.internal.migration.export;

import static io.troupe.sharding.internal.migration.export.TestStore.TIMEOUT;
import static io.troupe.sharding.internal.migration.export.TestStore.await;
import static io.troupe.sharding.internal.migration.export.TestStore.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.base.pekko.SnapshotClient;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports and copies of entities that were read before, and so run with an earlier state. */
@Tag("ci")
class RunningEntitiesTest {
  private static final String OLD = "troupe.persistence.leveldb.journal";
  private static final String OLD_SNAPSHOTS = "troupe.persistence.leveldb.snapshot-store";
  private static final EntityTypeKey<Read> LOG = EntityTypeKey.create(Read.class, "Log");
  private static final EntityTypeKey<Read> NOTE = EntityTypeKey.create(Read.class, "Note");
  private static final List<String> STARTED_LOGS = new CopyOnWriteArrayList<>();

  @TempDir private static Path directory;
  private static TestStore store;

  @TempDir private Path files;

  record Read(ActorRef<String> replyTo) implements Serializable {}

  @BeforeAll
  static void start() {
    store =
        new TestStore(
            directory,
            """
            troupe.persistence.leveldb { journal.dir = "%1$s/journal", snapshot-store.dir = "%1$s/snapshots" }
            pekko.persistence {
              journal.plugin = troupe.sharding.journal
              snapshot-store.plugin = troupe.sharding.snapshot-store
              state.plugin = troupe.sharding.durable-state
            }
            """
                .formatted(directory));
    startTypes(sharding());
  }

  private static void startTypes(ReplicatedSharding sharding) {
    sharding.init(Entity.of(LOG, it -> new Log(it.getEntityId())));
    sharding.init(Entity.of(NOTE, it -> new Note(it.getEntityId())));
  }

  /** An entity whose id has a dash takes that id as its persistence id. */
  private static PersistenceId persistenceIdOf(EntityTypeKey<Read> type, String id) {
    return id.contains("-") ? PersistenceId.ofUniqueId(id) : PersistenceId.of(type.name(), id);
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @Test
  void an_entity_sees_imported_events_and_runs_on_if_an_import_has_nothing_new_for_it()
      throws IOException {
    assertThat(read(LOG, "events") + read(LOG, "other")).isEmpty();

    for (int round = 0; round < 2; round++) {
      importLines(
          "'histories':1,'events':1,'snapshots':0,'states':0",
          "{'kind':'history','id':'Log|events','highest':1}",
          "{'kind':'event','id':'Log|events','sequenceNr':1,REST}");

      assertThat(read(LOG, "events")).isEqualTo("imported");
      assertThat(read(LOG, "other")).isEmpty();
    }
    assertThat(STARTED_LOGS).filteredOn("events"::equals).hasSize(2);
    assertThat(STARTED_LOGS).containsOnlyOnce("other");
  }

  @Test
  void an_entity_sees_an_imported_snapshot() throws IOException {
    assertThat(read(LOG, "snapshot")).isEmpty();

    importLines(
        "'histories':0,'events':0,'snapshots':1,'states':0",
        "{'kind':'snapshot','id':'Log|snapshot','sequenceNr':3,REST}");

    assertThat(read(LOG, "snapshot")).isEqualTo("imported");
  }

  @Test
  void an_entity_sees_an_imported_durable_state() throws IOException {
    assertThat(read(NOTE, "state")).isEmpty();

    importLines(
        "'histories':0,'events':0,'snapshots':0,'states':1",
        "{'kind':'state','id':'Note|state','revision':7,REST}");

    assertThat(read(NOTE, "state")).isEqualTo("imported");
  }

  @ParameterizedTest
  @ValueSource(strings = {"copied", "own-id"})
  void an_entity_follows_each_copy_also_if_that_only_deletes(String entity) {
    String id = persistenceIdOf(LOG, entity).id();
    SnapshotClient snapshots = new SnapshotClient(store.system(), OLD_SNAPSHOTS, TIMEOUT);
    assertThat(read(LOG, entity)).isEmpty();

    store.write(OLD, id, 1, "a");
    store.write(OLD, id, 2, "b");
    assertThat(copyAndRead(entity)).isEqualTo("ab");

    await(snapshots.save(new SnapshotMetadata(id, 1, 1), "A"));
    assertThat(copyAndRead(entity)).isEqualTo("Ab");

    await(snapshots.delete(await(snapshots.newest(id, Long.MAX_VALUE)).orElseThrow().metadata()));
    assertThat(copyAndRead(entity)).isEqualTo("ab");

    await(store.journal(OLD).deleteTo(id, 1));
    assertThat(copyAndRead(entity)).isEqualTo("b");
  }

  @Test
  void an_import_that_a_restart_applies_again_costs_the_entity_no_message() throws IOException {
    importLines(
        "'histories':1,'events':1,'snapshots':0,'states':0",
        "{'kind':'history','id':'Log|replayed','highest':1}",
        "{'kind':'event','id':'Log|replayed','sequenceNr':1,REST}");

    stop();
    start();

    assertThat(read(LOG, "replayed")).isEqualTo("imported");
    assertThat(STARTED_LOGS).containsOnlyOnce("replayed");
  }

  @Test
  @Tag("full")
  void entities_with_other_persistence_ids_see_an_import_on_whichever_node_they_run()
      throws IOException {
    List<String> lines = new ArrayList<>();
    List<EntityRef<Read>> entities = new ArrayList<>();
    try (Rig cluster =
        Rig.of(3, files.resolve("cluster"))
            .settings(
                """
                troupe.sharding.shards = 5
                pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
                """)
            .onStart(node -> startTypes(ReplicatedSharding.get(node)))
            .start()) {
      ReplicatedSharding sharding = ReplicatedSharding.get(cluster.system("node-1"));
      for (int i = 0; i < 10; i++) {
        lines.add("{'kind':'history','id':'log-%d','highest':1}".formatted(i));
        lines.add("{'kind':'event','id':'log-%d','sequenceNr':1,REST}".formatted(i));
        lines.add("{'kind':'state','id':'note-%d','revision':7,REST}".formatted(i));
        entities.add(sharding.entityRefFor(LOG, "log-" + i));
        entities.add(sharding.entityRefFor(NOTE, "note-" + i));
      }
      EntityRef<Read> other = sharding.entityRefFor(LOG, "not-imported");
      assertThat(read(other)).isEmpty();
      assertThat(entities).map(RunningEntitiesTest::read).containsOnly("");

      importLines(
          ShardingAdmin.get(cluster.system("node-2")),
          "'histories':10,'events':10,'snapshots':0,'states':10",
          lines);

      assertThat(entities).map(RunningEntitiesTest::read).containsOnly("imported");
      assertThat(read(other)).isEmpty();
    }
  }

  private static ReplicatedSharding sharding() {
    return ReplicatedSharding.get(store.kit().system());
  }

  private static String read(EntityTypeKey<Read> type, String id) {
    return read(sharding().entityRefFor(type, id));
  }

  private static String read(EntityRef<Read> entity) {
    return await(entity.ask(Read::new, TIMEOUT));
  }

  private static String copyAndRead(String id) {
    CopySource source =
        CopySource.empty().withJournal(OLD).withSnapshotStore(OLD_SNAPSHOTS).withTags(Set.of("t"));
    assertThat(done(store.admin().copyFrom(source, _ -> {})).refused()).isEmpty();
    return read(LOG, id);
  }

  private void importLines(String counts, String... lines) throws IOException {
    importLines(store.admin(), counts, List.of(lines));
  }

  private void importLines(ShardingAdmin admin, String counts, List<String> lines)
      throws IOException {
    String text =
        "{'format':'troupe-export','version':1}\n%s\n{'kind':'end',%s,'remembered':0}"
            .formatted(String.join("\n", lines), counts)
            .replace("REST", "'timestamp':1,'payload':{'serializer':20,'text':'imported'}")
            .replace('\'', '"');
    Path file = Files.writeString(files.resolve("lines"), text);
    assertThat(done(admin.importFrom(file, _ -> {})).refused()).isEmpty();
  }

  private static final class Log extends EventSourcedBehavior<Read, String, String> {
    private Log(String id) {
      super(persistenceIdOf(LOG, id));
      STARTED_LOGS.add(id);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Read, String, String> commandHandler() {
      return (state, read) -> Effect().reply(read.replyTo(), state);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }
  }

  private static final class Note extends DurableStateBehavior<Read, String> {
    private Note(String id) {
      super(persistenceIdOf(NOTE, id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Read, String>
        commandHandler() {
      return (state, read) -> Effect().reply(read.replyTo(), state);
    }
  }
}
