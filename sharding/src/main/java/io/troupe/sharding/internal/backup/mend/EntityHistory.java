package io.troupe.sharding.internal.backup.mend;

import io.troupe.persistence.ScratchFile;
import io.troupe.sharding.internal.backup.saved.SavedRecoveries;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.StateText;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the present and earlier states of one entity, as the plan of a mend does: without
 * commands, signals or effects.
 */
public final class EntityHistory {
  private static final Logger LOG = LoggerFactory.getLogger(EntityHistory.class);

  /** Somebody waits for the state, so a longer replay is not begun. */
  private static final int MAX_EVENTS = 100_000;

  private final TrialStates trials;
  private final StoredEntity stored;

  private EntityHistory(TrialStates trials) {
    this.trials = trials;
    this.stored = trials.stored();
  }

  /** Returns the mends on which the state of an entity rests, the oldest first. */
  public static CompletionStage<List<ListedMend>> mendsOf(Shard shard, String id) {
    return StoredEntity.read(shard, id).thenApply(it -> it.mends().all());
  }

  /**
   * Recovers a state. Fails with a {@link Refusal} that says why there is none.
   *
   * @param limit after this time, the recovery gets no further events
   */
  public static CompletionStage<Recovered> recover(
      ActorSystem<?> system,
      Shard shard,
      String id,
      Duration limit,
      Function<EntityHistory, CompletionStage<Recovered>> which) {
    String type = EntityTypes.of(id);
    Function<String, Behavior<?>> behaviors =
        Regions.ifStarted(system)
            .flatMap(it -> it.behaviorsOf(type))
            .orElseThrow(() -> new Refusal(SavedRecoveries.NO_BEHAVIOR));

    Supplier<Behavior<?>> behavior = () -> behaviors.apply(id.substring(type.length() + 1));
    Steps steps = Steps.of(system);
    return steps
        .blocking(() -> ScratchSpace.read(system.settings().config()).newFile("troupe-state-"))
        .thenCompose(overflow -> {
          TrialStates.Setup setup =
              new TrialStates.Setup(
                  system,
                  steps,
                  system.dispatchers().lookup(ShardingDispatcher.USERS_CODE),
                  new PayloadCodec(system.classicSystem()),
                  overflow);
          CompletionStage<Recovered> state =
              StoredEntity.read(shard, id)
                  .thenApply(stored ->
                      new EntityHistory(new TrialStates(setup, stored, Optional.of(behavior))))
                  .thenCompose(which);
          var _ =
              steps
                  .atMost(limit, state)
                  .whenCompleteAsync((ended, failure) -> close(overflow), steps.io());
          return state;
        });
  }

  private static void close(ScratchFile overflow) {
    try {
      overflow.close();
    } catch (IOException e) {
      LOG.warn("A temporary file could not be closed: {}", e.toString());
    }
  }

  public CompletionStage<Recovered> present() {
    if (stored.highest() == 0 && !stored.status().getState().hasState()) {
      throw new Refusal("no event and no durable state is stored under this id");
    }
    requireShort(stored.newestSnapshot(), stored.newest());
    return trials.present().thenApply(EntityHistory::orRefuse);
  }

  /**
   * Returns the state to which an event was applied, with the mends that came before that event.
   */
  public CompletionStage<Recovered> before(long event) {
    return replay(event, event - 1, event - 1);
  }

  /**
   * Returns the state that an event has made. A snapshot at that event is the second choice: older
   * code has computed it, so it may differ from the state before by more than the event.
   */
  public CompletionStage<Recovered> after(long event) {
    boolean isMendedThere = stored.mends().upTo(event).end() == event;
    return replay(event, event - 1, event)
        .exceptionallyCompose(failure ->
            stored
                .snapshot(event, Long.MAX_VALUE)
                .thenCompose(snapshot ->
                    snapshot.getSequenceNr() == event && !isMendedThere
                        ? replay(event, event, event)
                        : CompletableFuture.failedStage(failure)));
  }

  private CompletionStage<Recovered> replay(long event, long latestStart, long to) {
    if (event > stored.newest()) {
      throw new Refusal(
          "it has no event %d: its last event is %d".formatted(event, stored.newest()));
    }
    MendList mends = stored.mends().upTo(event - 1);
    return trials
        .startOfReplay(latestStart, Long.MAX_VALUE, mends)
        .thenCompose(start -> {
          long from = start.getSequenceNr();
          long deletedTo = stored.status().getDeletedTo();
          if (from < Math.min(to, deletedTo)) {
            throw new Refusal(
                "its events %d to %d are deleted: choose a later event"
                    .formatted(from + 1, deletedTo));
          } else if (from < mends.lastUnknown()) {
            throw new Refusal(
                "its data does not tell which events the repair at event %d has taken back: choose a later event"
                    .formatted(mends.lastUnknown()));
          }
          requireShort(start, to);
          return trials.load(start, from, to, mends);
        })
        .thenCompose(trials::of)
        .thenApply(EntityHistory::orRefuse);
  }

  private static void requireShort(Snapshot start, long to) {
    if (to - start.getSequenceNr() > MAX_EVENTS) {
      throw new Refusal(
          "it needs a replay of more than %d events: choose an event nearer to a snapshot or to the beginning. `troupe export --tables DIRECTORY` has the present state"
              .formatted(MAX_EVENTS));
    }
  }

  private static Recovered orRefuse(TrialStates.State state) {
    return Optional.ofNullable(state.recovered())
        .orElseThrow(() -> new Refusal("it " + StateText.shortened(state.text(), "")));
  }
}
