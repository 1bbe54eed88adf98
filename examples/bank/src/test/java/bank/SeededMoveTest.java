package bank;

import static bank.BothStores.DATABASE;
import static bank.BothStores.whole;
import static bank.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import bank.Ledgers.Kind;
import bank.Ledgers.Ledger;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves random histories from a database to Troupe while they change, and back. {@code -Dseed}
 * repeats the changes, but not how they interleave with the copies.
 */
class SeededMoveTest {
  private static final boolean IS_POSTGRES = Boolean.getBoolean("postgres");
  private static final int ROUNDS = Integer.getInteger("rounds", IS_POSTGRES ? 3 : 1);
  private static final int CHANGES = IS_POSTGRES ? 40 : 25;

  /** Steps of a copy. When the first begins, the events are written, and the snapshots are not. */
  private static final List<String> STOPS = List.of("writing snapshots", "writing events");

  private final long seed = Long.getLong("seed", new Random().nextLong());
  private final Histories histories = new Histories(seed, IS_POSTGRES ? 8 : 4);
  private final List<TagProjection> projections =
      Ledgers.TAGS.stream().sorted().map(TagProjection::new).toList();
  private BothStores stores;

  @Test
  void entities_recover_the_same_states_and_projections_see_each_event_once(@TempDir Path directory)
      throws Exception {
    System.out.println("SeededMoveTest: -Dseed=" + seed);
    try (PostgresServer postgres = IS_POSTGRES ? new PostgresServer() : null;
        BothStores both = new BothStores(Optional.ofNullable(postgres), directory)) {
      stores = both;
      // A copy deletes no state if the database has none at all.
      both.database().add(Ledgers.Kind.STATE.id("kept"), 1);
      moveIn();
      runOnTroupe();
      moveOut();
      runOnDatabase();
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError("with -Dseed=" + seed + ": " + failure, failure);
    }
  }

  private void moveIn() throws SQLException {
    LedgerNode database = stores.database();
    histories.change(database, 2 * CHANGES);
    for (int round = 1; round <= ROUNDS; round++) {
      catchUp(database);
      if (round <= STOPS.size()) {
        stopTroupeAt(STOPS.get(round - 1));
      }
      whileChanging(database, progress -> stores.admin().copyFrom(DATABASE, progress));
      whileChanging(
          database, progress -> stores.admin().copyFrom(DATABASE.onlyChanges(), progress));
      stores.copyIn(DATABASE);
      assertSameStates("after round " + round + " of the way in");
    }
    histories.changeWithEvents(database, CHANGES);
    catchUp(database);
    stores.copyIn(DATABASE.onlyChanges());
    assertSameStates("at the switch to Troupe");
    assertNothingCopied(stores.copyIn(DATABASE));
  }

  /** The database goes on changing and deleting: before the stop, during it, and after it. */
  private void stopTroupeAt(String step) {
    LedgerNode troupe = stores.troupe();
    histories.change(stores.database(), CHANGES);
    AtomicBoolean isStopped = new AtomicBoolean();
    Consumer<Progress> stop =
        progress -> {
          if (progress.step().startsWith(step) && isStopped.compareAndSet(false, true)) {
            troupe.system().terminate();
            await(troupe.system().getWhenTerminated());
          }
        };
    CompletionStage<AdminResult<Copied>> copy = stores.admin().copyFrom(DATABASE, stop);
    histories.change(stores.database(), CHANGES);
    assertInstanceOf(AdminResult.Unknown.class, await(copy));
    histories.change(stores.database(), CHANGES / 2);
    stores.restartTroupe();
  }

  private void runOnTroupe() {
    histories.beginLateTag();
    histories.change(stores.troupe(), CHANGES);
    // The projections still have the offsets of the database.
    stores.restartTroupe();
    projections.forEach(projection -> projection.catchUpLive(stores.troupe()));
    assertSeenOnce(projections, stores.troupe(), "on Troupe");
    assertNewProjectionsSeeAll(stores.troupe());
  }

  private void moveOut() throws SQLException {
    for (int round = 1; round <= ROUNDS; round++) {
      whileChanging(stores.troupe(), stores::copyOut);
      catchUp(stores.troupe());
      stores.copyOut();
      assertSameStates("after round " + round + " of the way back");
    }
    assertNothingCopied(stores.copyOut());
    Map<String, Offset> offsets = await(stores.admin().offsetsOfCopy("jdbc-journal"));
    projections.forEach(it -> it.setOffset(offsets.getOrDefault(it.tag(), Offset.noOffset())));
  }

  private void runOnDatabase() {
    LedgerNode database = stores.database();
    histories.change(database, CHANGES);
    catchUp(database);
    assertSeenOnce(projections, database, "back on the database");
    assertNewProjectionsSeeAll(database);
    histories
        .amounts()
        .forEach((id, amounts) -> assertEquals(amounts, database.recover(id).amounts(), id));
  }

  /** Each report of progress waits for some changes, so that every step of the copy meets some. */
  private void whileChanging(
      LedgerNode source, Function<Consumer<Progress>, CompletionStage<AdminResult<Copied>>> copy) {
    Set<String> steps = new TreeSet<>();
    CompletionStage<AdminResult<Copied>> running =
        copy.apply(progress -> histories.change(source, steps.add(progress.step()) ? 3 : 0));
    histories.change(source, CHANGES);
    whole(running);
  }

  private void catchUp(LedgerNode node) {
    projections.forEach(projection -> projection.catchUp(node));
  }

  private void assertSameStates(String when) throws SQLException {
    histories
        .amounts()
        .forEach(
            (id, amounts) -> {
              Ledger ledger = stores.database().recover(id);
              assertEquals(amounts, ledger.amounts(), id + " on the database, " + when);
              assertEquals(ledger, stores.troupe().recover(id), id + " on Troupe, " + when);
            });
    Set<String> tagged =
        histories.amounts().entrySet().stream()
            .filter(it -> Kind.of(it.getKey()) == Kind.TAGGED_STATE && !it.getValue().isEmpty())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    assertEquals(tagged, stores.taggedStatesOfDatabase(), when);
    assertEquals(tagged, taggedStatesOfTroupe(), when);
  }

  @SuppressWarnings("unchecked")
  private Set<String> taggedStatesOfTroupe() {
    DurableStateStoreQuery<String> states =
        DurableStateStoreRegistry.get(stores.troupe().system())
            .getDurableStateStoreFor(DurableStateStoreQuery.class, "troupe.sharding.durable-state");
    return Set.copyOf(
        await(
            states
                .currentChanges(Ledgers.STATE_TAG, Offset.noOffset())
                .filter(UpdatedDurableState.class::isInstance)
                .map(change -> change.persistenceId())
                .runWith(Sink.<String>seq(), stores.troupe().system())));
  }

  private void assertNewProjectionsSeeAll(LedgerNode node) {
    List<TagProjection> fresh = Ledgers.TAGS.stream().map(TagProjection::new).toList();
    fresh.forEach(projection -> projection.catchUp(node));
    assertSeenOnce(fresh, node, "from the beginning of " + node.readJournal());
  }

  private void assertSeenOnce(List<TagProjection> all, LedgerNode node, String when) {
    all.forEach(projection -> projection.assertHasSeenOnce(histories.events(), node, when));
  }

  private static void assertNothingCopied(Copied copied) {
    assertEquals(
        List.of(0L, 0L, 0L),
        List.of(copied.events(), copied.snapshots(), copied.states()),
        "events, snapshots and states of a repeated copy");
  }
}
