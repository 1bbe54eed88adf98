package io.troupe.mover;

import static io.troupe.mover.BothStores.DATABASE;
import static io.troupe.mover.BothStores.whole;
import static io.troupe.mover.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * Moves random histories from a database to Troupe while they change, and back. The seed repeats
 * the changes, but not how they interleave with the copies.
 */
final class SeededMove {
  private static final boolean IS_POSTGRES = Boolean.getBoolean("postgres");
  private static final int ROUNDS = Integer.getInteger("rounds", IS_POSTGRES ? 3 : 1);
  private static final int CHANGES = IS_POSTGRES ? 40 : 25;

  /** Steps of a copy. When the first begins, the events are written, and the snapshots are not. */
  private static final List<String> STOPS = List.of("writing snapshots", "writing events");

  private static final List<Kind> OTHER_KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.PIONEER).toList();

  private final Histories histories;
  private final Histories pioneers;
  private final TagProjection ofPioneers = new TagProjection(Ledgers.PIONEER_TAG);
  private final List<TagProjection> projections =
      Ledgers.TAGS.stream().sorted().map(TagProjection::new).toList();
  private final BothStores stores;

  /** Whether one type moves in before the others, and back after them. */
  private final boolean hasPioneers;

  /** All but that type. */
  private final CopySource rest;

  SeededMove(BothStores stores, long seed, boolean hasPioneers) {
    this.stores = stores;
    this.hasPioneers = hasPioneers;
    this.histories = new Histories(seed, OTHER_KINDS, IS_POSTGRES ? 8 : 4);
    this.pioneers = new Histories(seed, List.of(Kind.PIONEER), 4);
    this.rest =
        hasPioneers ? DATABASE.withTypes(OTHER_KINDS.stream().map(Kind::name).toList()) : DATABASE;
  }

  void run() throws SQLException, IOException {
    histories.begin(stores.database());
    if (hasPioneers) {
      movePioneersIn();
    }
    moveIn();
    runOnTroupe();
    moveOut();
    runOnDatabase();
    if (hasPioneers) {
      movePioneersOut();
    }
  }

  private void movePioneersIn() throws SQLException, IOException {
    CopySource source = DATABASE.withTypes(List.of(Kind.PIONEER.name()));
    for (int round = 0; round < 2; round++) {
      pioneers.change(stores.database(), 5);
      histories.change(stores.database(), 5);
      ofPioneers.catchUp(stores.database());
      stores.copyIn(source);
    }
    assertSameBytes(List.of(Kind.PIONEER), "after the first type has moved in");
  }

  /** Their projection has kept the database's offset through all copies of the other types. */
  private void movePioneersOut() throws SQLException, IOException {
    ofPioneers.catchUp(stores.troupe());
    stores.copyOut(DATABASE.withTypes(List.of(Kind.PIONEER.name())));
    assertSameBytes(List.of(Kind.PIONEER), "after the last type has moved back");
    ofPioneers.setOffset(await(stores.admin().offsetsOfCopy("jdbc-journal")).get(ofPioneers.tag()));
    LedgerNode database = stores.database();
    pioneers.change(database, 5);
    ofPioneers.catchUp(database);
    ofPioneers.assertHasSeenOnce(pioneers.events(), database, "at the end");
    pioneers
        .amounts()
        .forEach((id, amounts) -> assertEquals(amounts, database.recover(id).amounts(), id));
  }

  private void assertSameBytes(List<Kind> kinds, String when) throws SQLException, IOException {
    Map<String, String> database = stores.bytesOfDatabase();
    Map<String, String> troupe = stores.bytesOfTroupe();
    for (Map<String, String> side : List.of(database, troupe)) {
      side.keySet().removeIf(key -> !kinds.contains(Kind.of(key)));
      // A retention deletes events in the background, and may do so after the copy.
      side.keySet()
          .removeIf(key ->
              key.matches("RETAINED.* event .*")
                  && !(database.containsKey(key) && troupe.containsKey(key)));
    }
    assertEquals(database, troupe, when);
  }

  private void moveIn() throws SQLException, IOException {
    LedgerNode database = stores.database();
    histories.change(database, 2 * CHANGES);
    for (int round = 1; round <= ROUNDS; round++) {
      catchUp(database);
      if (round <= STOPS.size()) {
        stopTroupeAt(STOPS.get(round - 1));
      }
      whileChanging(database, progress -> stores.admin().copyFrom(rest, progress));
      stores.copyIn(rest);
      assertSameStates("after round " + round + " of the way in");
    }
    histories.change(database, CHANGES);
    catchUp(database);
    stores.copyIn(rest);
    assertSameStates("at the switch to Troupe");
    assertNothingCopied(stores.copyIn(rest));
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
    CompletionStage<AdminResult<Copied>> copy = stores.admin().copyFrom(rest, stop);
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

  private void moveOut() throws SQLException, IOException {
    for (int round = 1; round <= ROUNDS; round++) {
      whileChanging(stores.troupe(), progress -> stores.admin().copyTo(rest, false, progress));
      catchUp(stores.troupe());
      stores.copyOut(rest);
      assertSameStates("after round " + round + " of the way back");
    }
    assertNothingCopied(stores.copyOut(rest));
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
    pioneers.change(stores.troupe(), hasPioneers ? 3 : 0);
    histories.change(source, CHANGES);
    whole(running);
  }

  private void catchUp(LedgerNode node) {
    projections.forEach(projection -> projection.catchUp(node));
  }

  private void assertSameStates(String when) throws SQLException, IOException {
    assertSameBytes(OTHER_KINDS, when);
    histories
        .amounts()
        .forEach((id, amounts) -> {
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
