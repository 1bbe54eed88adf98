package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.ExpiringReceipts;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.rows.ReadWaitingSends;
import io.troupe.sharding.internal.proto.rows.SendsOfShard;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.rows.StoredReceipts;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the receipts of one shard expire in one term of this node as its leader. A receipt goes when
 * its time has come by the wall clock, and the replica has had it for long enough by the monotonic
 * clock. The receipt of a send also needs the word of the sender's shard that the send is gone. For
 * the key of an event, time stands still at the oldest event that a projection has not passed.
 *
 * <p>A round goes through all receipts whose time has come, one page after the other. Those that
 * must stay are passed over, and the next round looks at them again. Not thread-safe.
 */
final class ReceiptExpiry {
  private static final Logger LOG = LoggerFactory.getLogger(ReceiptExpiry.class);

  /** Between two rounds. It doubles after each round in which no receipt has gone. */
  private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(1));

  /** After so long, a round goes on without a sender's shard. */
  private static final long ANSWER_NANOS = Duration.ofSeconds(1).toNanos();

  /** The least pause for each page with keys that projections hold, which may pile up for weeks. */
  private static final Duration PAUSE_FOR_HELD_PAGE = Duration.ofSeconds(1);

  /**
   * The dependencies of this class.
   *
   * @param receipts those of this node's replica
   * @param read reads linearizably from the shard with a number
   * @param write writes to this shard
   * @param passedMillis gives a time of day before which the projections have passed all events
   * @param executor runs tasks where {@link #tick} runs, one at a time
   */
  record Setup(
      int shard,
      LongSupplier nanos,
      LongSupplier wallMillis,
      Supplier<StoredReceipts> receipts,
      AgedOffsets aged,
      BiFunction<Integer, Query.Builder, CompletionStage<Reply>> read,
      Function<Command, CompletionStage<Reply>> write,
      Supplier<CompletionStage<Long>> passedMillis,
      Executor executor) {}

  private final Setup setup;

  /** The shards with an open read. None is asked again before that has ended. */
  private final Set<Integer> asked = new HashSet<>();

  private @Nullable Round round;
  private Duration pause = PAUSES.first();
  private long nextRoundNanos;

  /** The time of day up to which the last round has looked. */
  private long roundMillis;

  ReceiptExpiry(Setup setup) {
    this.setup = setup;
    this.nextRoundNanos = setup.nanos().getAsLong();
  }

  /** Returns the time within which to call it again. */
  Duration tick() {
    StoredReceipts receipts = setup.receipts().get();
    long nowNanos = setup.nanos().getAsLong();

    if (round != null) {
      round.tick(nowNanos);
    } else if (setup.aged().upTo() > 0
        && nowNanos - nextRoundNanos >= 0
        && receipts.firstExpiry() <= setup.wallMillis().getAsLong()) {
      beginRound();
    }
    return receipts.count() == 0 ? PAUSES.longest() : Duration.ofNanos(ANSWER_NANOS);
  }

  /**
   * Begins a round without a pause, if receipts may expire that the last round has not seen.
   * Returns whether a round is under way.
   */
  boolean hurry() {
    long now = setup.wallMillis().getAsLong();
    if (round == null && roundMillis < now && setup.receipts().get().firstExpiry() <= now) {
      beginRound();
    }
    return round != null;
  }

  private void beginRound() {
    round = new Round();
    roundMillis = round.query.getNow();
    round.readPage();
  }

  private final class Round {
    private final ReadExpiring.Builder query =
        ReadExpiring.newBuilder()
            .setNow(setup.wallMillis().getAsLong())
            .setUpToOffset(setup.aged().upTo())
            .setEventKeysUntil(0);

    /** The shards that have not answered in this round, and are not waited for again. */
    private final Set<Integer> silent = new HashSet<>(asked);

    /** The page for which senders' shards are being asked. */
    private @Nullable OpenPage open;

    private boolean hasExpired;
    private boolean hasAskedProjections;
    private int heldPages;

    private void readPage() {
      then(
          setup.read().apply(setup.shard(), Query.newBuilder().setExpiring(query)),
          reply -> onPage(reply.getExpiring()));
    }

    private void onPage(ExpiringReceipts found) {
      if (found.getHoldsEventKeys() && !hasAskedProjections) {
        hasAskedProjections = true;
        then(
            setup.passedMillis().get(),
            millis -> {
              query.setEventKeysUntil(millis);
              readPage();
            });
      } else {
        heldPages += found.getHoldsEventKeys() ? 1 : 0;
        askSenders(found);
      }
    }

    private void askSenders(ExpiringReceipts found) {
      OpenPage page = new OpenPage(found, query.getUpToOffset(), setup.nanos().getAsLong());
      open = page;
      for (SendsOfShard sends : found.getSendsList()) {
        if (!silent.contains(sends.getShard())) {
          ask(page, sends);
        }
      }
      if (page.awaited.isEmpty()) {
        expire(page);
      }
    }

    private void ask(OpenPage page, SendsOfShard sends) {
      int shard = sends.getShard();
      asked.add(shard);
      page.awaited.add(shard);
      ReadWaitingSends.Builder which =
          ReadWaitingSends.newBuilder().addAllNumbers(sends.getNumbersList());
      setup
          .read()
          .apply(shard, Query.newBuilder().setWaitingSends(which))
          .whenCompleteAsync(
              (reply, failure) -> {
                asked.remove(shard);
                if (page.equals(open)) {
                  onAnswer(page, sends, failure == null ? reply : Reply.getDefaultInstance());
                }
              },
              setup.executor());
    }

    private void onAnswer(OpenPage page, SendsOfShard sends, Reply reply) {
      page.awaited.remove(sends.getShard());
      if (reply.hasWaitingSends()) {
        page.command.addAnswers(reply.getWaitingSends());
        page.mayGo += sends.getNumbersCount() - reply.getWaitingSends().getNumbersCount();
      } else {
        silent.add(sends.getShard());
      }
      if (page.awaited.isEmpty()) {
        expire(page);
      }
    }

    private void tick(long nowNanos) {
      if (open != null && nowNanos - open.askedNanos >= ANSWER_NANOS) {
        silent.addAll(open.awaited);
        expire(open);
      }
    }

    private void expire(OpenPage page) {
      open = null;
      if (page.mayGo == 0) {
        goOnAfter(page.found);
        return;
      }
      hasExpired = true;
      then(
          setup.write().apply(Command.newBuilder().setExpireReceipts(page.command).build()),
          reply -> goOnAfter(page.found));
    }

    private void goOnAfter(ExpiringReceipts found) {
      if (found.hasAfter()) {
        query.setAfter(found.getAfter());
        readPage();
      } else {
        end();
      }
    }

    private <T> void then(CompletionStage<T> request, Consumer<T> next) {
      request.whenCompleteAsync(
          (reply, failure) -> {
            if (failure == null) {
              next.accept(reply);
            } else {
              LOG.debug("shard {}: receipts expire later", setup.shard(), failure);
              end();
            }
          },
          setup.executor());
    }

    private void end() {
      round = null;
      pause = hasExpired ? PAUSES.first() : PAUSES.after(pause);
      nextRoundNanos =
          setup.nanos().getAsLong()
              + Math.max(pause.toNanos(), heldPages * PAUSE_FOR_HELD_PAGE.toNanos());
    }
  }

  /** Receipts that may expire, with the answers of their senders' shards so far. */
  private static final class OpenPage {
    private final ExpiringReceipts found;
    private final ExpireReceipts.Builder command;
    private final long askedNanos;
    private final Set<Integer> awaited = new HashSet<>();
    private int mayGo;

    private OpenPage(ExpiringReceipts found, long upToOffset, long askedNanos) {
      this.found = found;
      this.command =
          ExpireReceipts.newBuilder()
              .addAllBatches(found.getBatchesList())
              .setUpToOffset(upToOffset);
      this.askedNanos = askedNanos;
      this.mayGo = found.getOthers();
    }
  }
}
