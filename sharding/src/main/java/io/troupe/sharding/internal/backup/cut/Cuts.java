package io.troupe.sharding.internal.backup.cut;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Takes cuts. It has all shards hold their writes, and releases them when all have confirmed that.
 * If no hold was broken, there was a moment at which all shards had the states that they froze.
 * Thread-safe.
 */
public final class Cuts {
  private static final int MAX_ATTEMPTS = 16;

  /** Between two tries, writers run so many times longer than they may have waited. */
  private static final int PAUSE_FACTOR = 4;

  private static final CutStep BASE = CutStep.newBuilder().setIsBase(true).build();

  private final List<Shard> shards;
  private final CutSettings settings;
  private final Surroundings surroundings;
  private final LongSupplier ids;
  private final Steps steps;
  private final CutTransport transport;

  /**
   * Starts to answer other nodes that read a cut. Call it once on a node.
   *
   * @param ids gives numbers that no node has used before
   */
  public Cuts(
      ActorSystem<?> system,
      NodeRequests requests,
      List<Shard> shards,
      CutSettings settings,
      LargeItems largeItems,
      LongSupplier ids,
      Steps steps) {
    this.shards = shards;
    this.settings = settings;
    this.surroundings = ReplicaHost.get(system).surroundings();
    this.ids = ids;
    this.steps = steps;
    this.transport = new CutTransport(requests, shards, largeItems, steps);
  }

  /**
   * Returns a cut that has every write that was acknowledged before this call. The caller closes
   * it. Fails with {@link JournalException.Unavailable}, whose message is for the operator, if a
   * shard does not answer, or if writers break every hold.
   */
  public CompletionStage<Cut> take() {
    return take(CutStep.getDefaultInstance(), 0, () -> {});
  }

  /** Takes a cut at which an increment can begin. From the first on, shards list their changes. */
  public CompletionStage<Cut> takeBase() {
    return take(BASE, 0, () -> {});
  }

  /**
   * Takes the cut of a migration's round, at which its next round can begin. Shards forget the cuts
   * of earlier rounds within seconds.
   *
   * @param needed the id of the one that they must keep; 0 for none
   * @param beforeRetry throws if the cut is no longer wanted. Under overload the tries take minutes
   */
  public CompletionStage<Cut> takeRound(long needed, Runnable beforeRetry) {
    CutStep round = BASE.toBuilder().setIsRound(true).setNeededRound(needed).build();
    return take(round, 0, beforeRetry);
  }

  /** No shard is held before all have answered: one without a leader would break every hold. */
  private CompletionStage<Cut> take(CutStep purpose, int attempt, Runnable beforeRetry) {
    Duration hold = settings.holdIn(attempt);
    CutStep.Builder step =
        purpose.toBuilder().setCut(ids.getAsLong()).setWaitMillis((int) hold.toMillis());
    Cut cut = new Cut(step.getCut(), shards, transport, settings, steps);
    return Stages.all(shards.stream().map(Shard::findLeader))
        .thenCompose(answers -> writeToAll(shards, step.setKind(CutStep.Kind.HOLD)))
        .thenCompose(held -> {
          cut.setMillis(surroundings.currentTimeMillis());
          return writeToAll(shards, cut.step(CutStep.Kind.RELEASE));
        })
        .thenApply(releases -> releases.stream().noneMatch(Reply::hasRefused))
        .whenComplete((isUnbroken, failure) -> {
          if (failure != null || !isUnbroken) {
            cut.close();
          }
        })
        .thenCompose(isUnbroken -> {
          if (isUnbroken) {
            cut.keepOpen();
            return CompletableFuture.completedStage(cut);
          } else if (attempt + 1 == MAX_ATTEMPTS) {
            throw new JournalException.Unavailable(
                ("the shards did not all stand still at once in %d tries, with writers waiting"
                        + " up to %d ms: try again under less load, or raise"
                        + " troupe.sharding.backup.hold-writes and max-hold-writes")
                    .formatted(MAX_ATTEMPTS, hold.toMillis()));
          }
          return steps
              .pause(hold.multipliedBy(PAUSE_FACTOR))
              .thenRun(beforeRetry)
              .thenCompose(paused -> take(purpose, attempt + 1, beforeRetry));
        });
  }

  static CompletionStage<List<Reply>> writeToAll(List<Shard> shards, CutStep.Builder step) {
    Command command = Command.newBuilder().setCutStep(step).build();
    return Stages.all(shards.stream().map(shard -> shard.write(command)));
  }
}
