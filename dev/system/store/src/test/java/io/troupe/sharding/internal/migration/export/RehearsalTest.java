package io.troupe.sharding.internal.migration.export;

import static io.troupe.sharding.internal.migration.export.TestStore.JOURNAL;
import static io.troupe.sharding.internal.migration.export.TestStore.await;
import static io.troupe.sharding.internal.migration.export.TestStore.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.troupe.persistence.leveldb.LeveldbReadJournal;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.Progress;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.base.pekko.SnapshotClient;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The source is the embedded plugins here. Each test has types of its own. */
@Tag("ci")
class RehearsalTest {
  private static final String OLD_JOURNAL = "troupe.persistence.leveldb.journal";
  private static final String OLD_SNAPSHOTS = "troupe.persistence.leveldb.snapshot-store";
  private static final String OLD_STATES = "troupe.persistence.leveldb.durable-state";
  private static final String SNAPSHOTS = "troupe.sharding.snapshot-store";
  private static final String STATES = "troupe.sharding.durable-state";
  private static final CopySource SOURCE =
      CopySource.empty()
          .withJournal(OLD_JOURNAL)
          .withReadJournal(LeveldbReadJournal.IDENTIFIER)
          .withSnapshotStore(OLD_SNAPSHOTS)
          .withStateStore(OLD_STATES)
          .withTags(Set.of())
          .withIds(List.of("Other|a"));

  /** Calls of handlers that a rehearsal must leave out. */
  private static final AtomicInteger HANDLED = new AtomicInteger();

  private static TestStore store;

  /** Has no equals. */
  static final class Balance {
    long cents;
  }

  /** Is stored as its number of cents. */
  private static final class BalanceAdapter implements SnapshotAdapter<Balance> {
    @Override
    public Object toJournal(Balance state) {
      return state.cents;
    }

    @Override
    public Balance fromJournal(Object stored) {
      Balance balance = new Balance();
      balance.cents = (Long) stored;
      return balance;
    }
  }

  /** Persists each command, and saves a snapshot after each event and after each replay. */
  static class Account extends EventSourcedBehavior<Long, Long, Balance> {
    Account(String type, String id) {
      super(PersistenceId.of(type, id));
    }

    static Behavior<Long> create(String id) {
      return new Account("Account", id);
    }

    @Override
    public Balance emptyState() {
      return new Balance();
    }

    @Override
    public CommandHandler<Long, Long, Balance> commandHandler() {
      return (state, cents) -> {
        HANDLED.incrementAndGet();
        return Effect().persist(cents);
      };
    }

    @Override
    public EventHandler<Balance, Long> eventHandler() {
      return (state, cents) -> {
        state.cents += cents;
        return state;
      };
    }

    @Override
    public SignalHandler<Balance> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> HANDLED.incrementAndGet())
          .build();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(1, 1);
    }

    @Override
    public SnapshotAdapter<Balance> snapshotAdapter() {
      return new BalanceAdapter();
    }

    /** Events without a manifest are in euros. */
    @Override
    public EventAdapter<Long, ?> eventAdapter() {
      return new EventAdapter<Long, Object>() {
        @Override
        public Object toJournal(Long cents) {
          return cents.toString();
        }

        @Override
        public String manifest(Long cents) {
          return "v2";
        }

        @Override
        public EventSeq<Long> fromJournal(Object stored, String manifest) {
          long amount = Long.parseLong(stored.toString());
          return EventSeq.single(manifest.equals("v2") ? amount : amount * 100);
        }
      };
    }
  }

  static final class Limit extends DurableStateBehavior<Long, Balance> {
    Limit(String id) {
      super(PersistenceId.of("Limit", id));
    }

    @Override
    public Balance emptyState() {
      return new Balance();
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Long, Balance>
        commandHandler() {
      return (state, cents) -> Effect().persist(state);
    }

    @Override
    public SnapshotAdapter<Balance> snapshotAdapter() {
      return new BalanceAdapter();
    }
  }

  /** A journal's adapter that replays each event twice. */
  public static final class Twice implements org.apache.pekko.persistence.journal.ReadEventAdapter {
    @Override
    public org.apache.pekko.persistence.journal.EventSeq fromJournal(
        Object event, String manifest) {
      return org.apache.pekko.persistence.journal.EventSeq.create(event, event);
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) {
    store =
        new TestStore(
            directory,
            """
            troupe.persistence.leveldb { journal.dir = "%1$s/journal", snapshot-store.dir = "%1$s/snapshots" }
            troupe.sharding.journal { %2$s { "java.lang.Integer" = twice } }
            troupe.persistence.leveldb.journal { %2$s { "java.lang.Integer" = twice, "java.lang.Long" = twice } }
            """
                .formatted(
                    directory,
                    "event-adapters.twice = \"%s\", event-adapter-bindings"
                        .formatted(Twice.class.getName())));
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  private static void write(String journal, String id, long number, Object event) {
    write(store, journal, id, number, event);
  }

  private static void write(TestStore to, String journal, String id, long number, Object event) {
    to.highest(journal, id);
    PersistentRepr repr =
        PersistentRepr.apply(event, number, id, "v2", false, ActorRef.noSender(), "writer");
    assertThat(await(to.journal(journal).write(List.of(repr)))).isEmpty();
  }

  private static void writeBoth(String id, long number, Object event) {
    write(OLD_JOURNAL, id, number, event);
    write(JOURNAL, id, number, event);
  }

  private static SnapshotClient snapshots(String pluginId) {
    return new SnapshotClient(store.system(), pluginId, TestStore.TIMEOUT);
  }

  /** Pekko's {@code start} needs a journal, and this node has no default one. */
  private static Behavior<Long> started(String type, String id) {
    Account account =
        new Account(type, id) {
          @Override
          public String journalPluginId() {
            return OLD_JOURNAL;
          }
        };
    return Behaviors.setup(context -> EventSourcedBehavior.start(account, context));
  }

  private static Rehearsal accounts(String type) {
    return Rehearsal.of(SOURCE).withType(type, id -> new Account(type, id));
  }

  private static Rehearsal.Result resultOf(CompletionStage<AdminResult<Rehearsal.Result>> stage) {
    assertThat(await(stage)).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<Rehearsal.Result>) await(stage)).value();
  }

  private static Rehearsal.Result rehearse(Rehearsal rehearsal) {
    return resultOf(store.admin().rehearse(rehearsal, progress -> {}));
  }

  /** The manual shows this. */
  private static CompletionStage<AdminResult<Rehearsal.Result>> asInTheManual(
      ActorSystem<?> system, CopySource database) {
    Rehearsal rehearsal =
        Rehearsal.of(database).withType("Account", Account::create).withType("Limit", Limit::new);
    CompletionStage<AdminResult<Rehearsal.Result>> result =
        ShardingAdmin.get(system).rehearse(rehearsal, System.out::println);
    return result;
  }

  @Test
  void a_lost_adapter_manifest_is_found(@TempDir Path directory) throws IOException {
    write(OLD_JOURNAL, "Account|anna", 1, "300");
    write(OLD_JOURNAL, "Account|bert", 1, "300");
    Path file = directory.resolve("moved.jsonl");
    Files.writeString(
        file,
        """
        {"format":"troupe-export","version":1}
        {"kind":"history","id":"Account|anna","deletedTo":0,"highest":1}
        {"kind":"event","id":"Account|anna","sequenceNr":1,"timestamp":1,"payload":{"serializer":20,"text":"300"}}
        {"kind":"history","id":"Account|bert","deletedTo":0,"highest":1}
        {"kind":"event","id":"Account|bert","sequenceNr":1,"timestamp":1,"adapterManifest":"v2","payload":{"serializer":20,"text":"300"}}
        {"kind":"end","histories":2,"events":2,"snapshots":0,"states":0,"remembered":0}
        """);
    done(store.admin().importFrom(file, progress -> {}));

    Rehearsal.Result result = resultOf(asInTheManual(store.kit().system(), SOURCE));

    assertThat(result.allSame()).isFalse();
    assertThat(result.findings())
        .containsEntry("Account|anna", "state.cents is 300 in the source and 30000 in Troupe")
        .doesNotContainKey("Account|bert");
  }

  @Test
  void only_the_types_that_the_source_chooses_are_rehearsed() {
    writeBoth("Moved|a", 1, "300");
    write(JOURNAL, "Moved|a", 2, "written since its move");
    writeBoth("Moving|a", 1, "300");
    write(OLD_JOURNAL, "Staying|a", 1, "300");

    Rehearsal.Result result =
        rehearse(
            Rehearsal.of(SOURCE.withTypes(List.of("Moving")))
                .withType("Moved", id -> new Account("Moved", id))
                .withType("Moving", id -> new Account("Moving", id)));

    assertThat(result.findings()).isEmpty();
    assertThat(result.same()).isOne();
    assertThat(result.withoutBehavior()).isZero();
    assertThat(result.warnings()).noneMatch(it -> it.contains("Moved"));
    Rehearsal misspelled =
        Rehearsal.of(SOURCE.withTypes(List.of("Moving", "Stayng")))
            .withType("Moving", id -> new Account("Moving", id));
    assertThat(await(store.admin().rehearse(misspelled, progress -> {})))
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains("nothing of the type", "Stayng");
  }

  @Test
  void after_a_copy_all_entities_are_the_same(@TempDir Path directory) {
    String places =
        "troupe.persistence.leveldb { journal.dir = \"%1$s/j\", snapshot-store.dir = \"%1$s/s\" }";
    try (TestStore own = new TestStore(directory, places.formatted(directory))) {
      for (long number = 1; number <= 3; number++) {
        write(own, OLD_JOURNAL, "Account|plain", number, "300");
        write(own, OLD_JOURNAL, "Account|retained", number, "300");
      }
      await(
          new SnapshotClient(own.system(), OLD_SNAPSHOTS, TestStore.TIMEOUT)
              .save(new SnapshotMetadata("Account|retained", 2, 1), 600L));
      await(own.journal(OLD_JOURNAL).deleteTo("Account|retained", 2));
      await(own.states(OLD_STATES).upsertObject("Limit|a", 1, 5L, ""));
      CopySource source = SOURCE.withIds(List.of("Limit|a"));
      assertThat(resultOf(asInTheManual(own.kit().system(), source)).behind()).isEqualTo(3);

      assertThat(done(own.admin().copyFrom(source, progress -> {})).refused()).isEmpty();
      Rehearsal.Result result = resultOf(asInTheManual(own.kit().system(), source));

      assertThat(result.findings()).isEmpty();
      assertThat(result.same()).isEqualTo(3);
    }
  }

  @Test
  void snapshots_and_the_adapters_of_each_journal_apply() {
    for (String id : List.of("Adapted|same", "Adapted|snapshot")) {
      writeBoth(id, 1, "1");
      writeBoth(id, 2, 7);
      await(snapshots(OLD_SNAPSHOTS).save(new SnapshotMetadata(id, 1, 1), 50L));
    }
    await(snapshots(SNAPSHOTS).save(new SnapshotMetadata("Adapted|same", 1, 1), 50L));
    await(store.journal(JOURNAL).deleteTo("Adapted|same", 1));
    writeBoth("Adapted|unbound", 1, 7L);

    Rehearsal.Result result = rehearse(accounts("Adapted"));

    assertThat(result.same()).isEqualTo(1);
    assertThat(result.findings())
        .containsOnly(
            entry("Adapted|snapshot", "state.cents is 64 in the source and 15 in Troupe"),
            entry("Adapted|unbound", "state.cents is 14 in the source and 7 in Troupe"));
    assertThat(rehearse(accounts("Adapted").withComparison(Balance.class, (a, b) -> true)).same())
        .isEqualTo(3);
  }

  @Test
  void a_history_without_its_beginning_fails_although_both_stores_agree() {
    for (String id : List.of("Cut|bare", "Cut|early", "Cut|whole", "Cut|emptied")) {
      for (long number = 1; number <= 3; number++) {
        writeBoth(id, number, "1");
      }
      for (String journal : List.of(OLD_JOURNAL, JOURNAL)) {
        await(store.journal(journal).deleteTo(id, id.equals("Cut|emptied") ? 3 : 2));
      }
    }
    for (String plugin : List.of(OLD_SNAPSHOTS, SNAPSHOTS)) {
      await(snapshots(plugin).save(new SnapshotMetadata("Cut|early", 1, 1), 1L));
      await(snapshots(plugin).save(new SnapshotMetadata("Cut|whole", 2, 1), 2L));
    }

    Rehearsal.Result result = rehearse(accounts("Cut"));

    assertThat(result.findings()).containsOnlyKeys("Cut|bare", "Cut|early");
    assertThat(result.findings().get("Cut|bare")).contains("events 1 to 2 are deleted");
    assertThat(result.findings().get("Cut|early")).contains("events 2 to 2 are deleted");
    assertThat(result.same()).isEqualTo(2);

    CopySource withoutSnapshots =
        CopySource.empty().withJournal(OLD_JOURNAL).withReadJournal(LeveldbReadJournal.IDENTIFIER);
    Rehearsal blind = Rehearsal.of(withoutSnapshots).withType("Cut", id -> new Account("Cut", id));
    assertThat(rehearse(blind).findings().get("Cut|emptied")).contains("events 1 to 3 are deleted");
  }

  @Test
  void nothing_is_written_or_taken_over_and_no_handler_runs() {
    String id = "Busy|a";
    writeBoth(id, 1, "1");
    writeBoth(id, 2, "2");
    Shard shard = await(StoreNode.get(store.kit().system()).shards().open()).of(id);
    Claim.Builder byOtherNode = Claim.newBuilder().setPersistenceId(id).setClaim(7).setRun(7);
    await(shard.write(Command.newBuilder().setClaim(byOtherNode).build()));
    Rehearsal rehearsal =
        Rehearsal.of(SOURCE)
            .withPrefix(
                "Busy|",
                rest ->
                    Behaviors.supervise(
                            Behaviors.<Long>setup(context ->
                                Behaviors.withTimers(timers -> {
                                  context.getSelf().tell(5L);
                                  timers.startSingleTimer(6L, Duration.ZERO);
                                  return Behaviors.logMessages(started("Busy", rest));
                                })))
                        .onFailure(SupervisorStrategy.restart()));

    Rehearsal.Result result = rehearse(rehearsal);

    assertThat(result.findings()).isEmpty();
    assertThat(result.allSame()).isTrue();
    assertThat(HANDLED).hasValue(0);
    assertThat(await(shard.newest(id, 7)).hasRefused()).as("the claim has ended").isFalse();
    assertThat(await(snapshots(OLD_SNAPSHOTS).load(id, 2))).isEmpty();
    assertThat(await(snapshots(SNAPSHOTS).load(id, 2))).isEmpty();
    assertThat(store.highest(OLD_JOURNAL, id)).isEqualTo(2);
    assertThat(store.highest(JOURNAL, id)).isEqualTo(2);
    assertThat(await(shard.newest(id, 7)).hasRefused()).as("a real recovery ends it").isTrue();
  }

  @Test
  void durable_states_are_compared_through_their_adapter() {
    for (String id : List.of("Limit|same", "Limit|other", "Limit|missing", "Limit|deleted")) {
      await(store.states(OLD_STATES).upsertObject(id, 1, 5L, ""));
    }
    await(store.states(OLD_STATES).deleteObject("Limit|deleted", 2));
    await(store.states(STATES).upsertObject("Limit|same", 1, 5L, ""));
    await(store.states(STATES).upsertObject("Limit|other", 1, 6L, ""));
    await(store.states(STATES).upsertObject("Limit|extra", 1, 0L, ""));

    Rehearsal.Result result =
        rehearse(
            Rehearsal.of(SOURCE.withIds(List.of("Limit|missing", "Limit|deleted")))
                .withType("Limit", Limit::new));

    assertThat(List.of(result.same(), result.different(), result.behind()))
        .containsExactly(2L, 2L, 1L);
    assertThat(result.findings())
        .containsEntry("Limit|other", "state.cents is 5 in the source and 6 in Troupe")
        .containsEntry("Limit|extra", "its revision is 0 in the source and 1 in Troupe")
        .containsKey("Limit|missing");
  }

  @Test
  void each_id_that_is_behind_or_cannot_be_recovered_is_named() {
    for (String id : List.of("behind", "event", "snapshot", "throws", "plain", "renamed")) {
      writeBoth("Odd|" + id, 1, "1");
    }
    write(OLD_JOURNAL, "Odd|behind", 2, "0");
    write(JOURNAL, "Odd|event", 2, "no number");
    write(JOURNAL, "Odd|extra", 1, "1");
    await(snapshots(OLD_SNAPSHOTS).save(new SnapshotMetadata("Odd|snapshot", 1, 1), "no number"));

    Rehearsal.Result result =
        rehearse(
            accounts("Odd")
                .withPrefix("Odd|throws", rest -> new Account("Odd", "a|b"))
                .withPrefix("Odd|plain", rest -> Behaviors.empty())
                .withPrefix("Odd|renamed", rest -> new Account("Odd", "other")));

    assertThat(List.of(result.same(), result.different(), result.behind(), result.failed()))
        .containsExactly(0L, 1L, 1L, 5L);
    assertThat(result.findings().get("Odd|behind")).contains("2 in the source and 1 in Troupe");
    assertThat(result.findings().get("Odd|event")).contains("recovered from Troupe", "no number");
    assertThat(result.findings().get("Odd|snapshot")).contains("from the source", "ClassCast");
    assertThat(result.findings().get("Odd|plain")).contains("is not persistent");
    assertThat(result.findings().get("Odd|renamed")).contains("persistence id Odd|other");
  }

  @Test
  void a_seed_chooses_a_sample_of_each_type_and_ids_without_a_behavior_are_counted() {
    List<String> ids = new ArrayList<>(List.of("Rare|a", "Unknown|a", "Unknown|b", "Unknown|a"));
    for (int at = 0; at < 40; at++) {
      ids.add("Many|" + at);
    }
    // Behaviors that fail make the result name every id that was tried.
    Rehearsal all =
        Rehearsal.of(SOURCE.withIds(ids))
            .withType("Many", id -> Behaviors.empty())
            .withType("Rare", id -> Behaviors.empty())
            .withType("Misspelt", id -> Behaviors.empty());
    List<Progress> reports = new ArrayList<>();

    Rehearsal.Result sample = resultOf(store.admin().rehearse(all.withSample(5, 1), reports::add));

    assertThat(sample.findings()).hasSize(6).containsKey("Rare|a");
    assertThat(rehearse(all.withSample(5, 1)).findings()).isEqualTo(sample.findings());
    assertThat(rehearse(all.withSample(5, 2)).findings()).isNotEqualTo(sample.findings());
    assertThat(reports).endsWith(new Progress("comparing entities", 6, 6));
    assertThat(sample.warnings())
        .anyMatch(it -> it.startsWith("No behavior was given"))
        .anyMatch(it -> it.contains("\"Misspelt|\""));
    Rehearsal.Result more =
        rehearse(all.withType("Unknown", id -> Behaviors.empty()).withSample(1, 1));
    assertThat(sample.withoutBehavior() - more.withoutBehavior()).isEqualTo(2);
  }

  @Test
  void a_rehearsal_in_which_everything_fails_ends_early() {
    List<String> ids = new ArrayList<>();
    for (int at = 0; at < 150; at++) {
      ids.add("Broken|" + at);
    }

    Rehearsal.Result result =
        rehearse(Rehearsal.of(SOURCE.withIds(ids)).withType("Broken", id -> Behaviors.empty()));

    assertThat(result.failed()).isBetween(100L, 110L);
    assertThat(result.warnings()).anyMatch(it -> it.contains("100 failures in a row"));
  }

  @Test
  void a_rehearsal_that_could_prove_nothing_is_refused_or_not_all_same() {
    assertThat(refusal(Rehearsal.of(SOURCE))).contains("withType");
    assertThat(refusalOf(CopySource.empty())).contains("name a journal");
    assertThat(refusalOf(SOURCE.withJournal("misspelt"))).contains("no plugin", "misspelt");
    assertThat(refusalOf(SOURCE.withJournal(JOURNAL))).contains("this store itself");
    assertThat(rehearse(accounts("Absent")).allSame()).isFalse();
  }

  private static String refusalOf(CopySource source) {
    return refusal(Rehearsal.of(source).withType("Account", Account::create));
  }

  private static String refusal(Rehearsal rehearsal) {
    return await(store.admin().rehearse(rehearsal, progress -> {}))
        .match(
            done -> Optional.<String>empty(),
            it -> Optional.of(it.message()),
            it -> Optional.<String>empty())
        .orElseThrow();
  }
}
