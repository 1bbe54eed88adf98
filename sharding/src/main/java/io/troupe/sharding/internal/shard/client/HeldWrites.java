package io.troupe.sharding.internal.shard.client;

import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadHold;
import io.troupe.sharding.internal.proto.store.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Has the writes wait that one shard has refused because a cut is being taken. They wait together
 * until the hold has ended, and break it if that takes longer than the hold allows. So no writer
 * depends on the node that takes the cut. Thread-safe.
 */
final class HeldWrites {
  /** The pause between two questions whether the hold has ended. */
  private static final Duration PAUSE = Duration.ofMillis(2);

  private static final Query IS_HELD =
      Query.newBuilder().setHold(ReadHold.getDefaultInstance()).build();

  private record Wait(long cut, CompletableFuture<Boolean> end) {}

  private final Group<Command, Query, Reply> group;
  private final BiConsumer<Duration, Runnable> schedule;
  private @Nullable Wait newest;

  /**
   * @param schedule runs a task after a delay
   */
  HeldWrites(Group<Command, Query, Reply> group, BiConsumer<Duration, Runnable> schedule) {
    this.group = group;
    this.schedule = schedule;
  }

  private static Optional<CutStep> holdIn(Outcome<Reply> outcome) {
    return outcome instanceof Outcome.Committed<Reply> committed
            && committed.reply().getRefused().hasHold()
        ? Optional.of(committed.reply().getRefused().getHold())
        : Optional.empty();
  }

  /** Completes when it is time to send a write again that has met this hold. */
  CompletionStage<Boolean> endOf(CutStep hold) {
    Wait wait;
    synchronized (this) {
      if (newest != null && newest.cut() == hold.getCut() && !newest.end().isDone()) {
        return newest.end();
      }
      wait = new Wait(hold.getCut(), new CompletableFuture<>());
      newest = wait;
    }
    schedule.accept(Duration.ofMillis(hold.getWaitMillis()), () -> breakHold(wait));
    ask(wait);
    return wait.end();
  }

  private void ask(Wait wait) {
    if (!wait.end().isDone()) {
      group.read(IS_HELD).thenAccept(outcome -> onAnswer(wait, outcome));
    }
  }

  private void onAnswer(Wait wait, Outcome<Reply> outcome) {
    if (holdIn(outcome).filter(hold -> hold.getCut() == wait.cut()).isPresent()) {
      schedule.accept(PAUSE, () -> ask(wait));
    } else if (outcome instanceof Outcome.Committed) {
      wait.end().complete(true);
    }
  }

  /** If this command is lost, the writes meet the hold again, and wait again. */
  private void breakHold(Wait wait) {
    if (!wait.end().isDone()) {
      CutStep.Builder step = CutStep.newBuilder().setKind(CutStep.Kind.BREAK).setCut(wait.cut());
      group
          .write(Command.newBuilder().setCutStep(step).build())
          .whenComplete((outcome, failure) -> wait.end().complete(true));
    }
  }
}
