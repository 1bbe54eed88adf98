package io.troupe.sharding.internal.shard.client;

import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits.Trait;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * The commands of this node for one shard. Each gets a number, and is sent until it has an answer.
 * Thread-safe.
 */
final class ShardWrites {
  /** In place of a request's number, for a piece of a large write. */
  private static final long NOT_NUMBERED = 0;

  /** A callback that completes a future. */
  static final class Staged implements WriteCallback {
    private final CompletableFuture<Reply> result = new CompletableFuture<>();

    CompletionStage<Reply> result() {
      return result;
    }

    @Override
    public void onReply(Reply reply) {
      result.complete(reply);
    }

    @Override
    public void onFailure(Throwable failure) {
      result.completeExceptionally(new CompletionException(failure));
    }
  }

  private final int shard;
  private final HostedGroup<Command, Query, Reply> group;
  private final Retries retries;
  private final BeginRecords begun;
  private final Shard.Shared shared;
  private final RequestNumbers requests;
  private final LargeWrites largeWrites;
  private final HeldWrites heldWrites;

  ShardWrites(
      int shard,
      HostedGroup<Command, Query, Reply> group,
      Retries retries,
      BeginRecords begun,
      Shard.Shared shared) {
    this.begun = begun;
    this.shard = shard;
    this.group = group;
    this.retries = retries;
    this.shared = shared;
    this.requests = new RequestNumbers(shared.run());
    this.largeWrites =
        new LargeWrites(
            shared.run(),
            this::sendPiece,
            shared.uploadBytes(),
            shared.settings(),
            shared.executor());
    this.heldWrites = new HeldWrites(group, shared::schedule);
  }

  void write(Command command, WriteCallback callback) {
    StoreSettings settings = shared.settings();
    boolean bringsStoredData = CommandTraits.has(command, Trait.BRINGS_STORED_DATA);
    int maxBytes = bringsStoredData ? settings.maxObjectBytes() : settings.maxWriteBytes();
    int excessBytes = bringsStoredData ? StoreSettings.LOAD_EXCESS_BYTES : 0;
    if (command.getSerializedSize() > maxBytes + excessBytes) {
      callback.onFailure(
          new JournalException.Overloaded(
              "a write takes "
                  + command.getSerializedSize()
                  + " bytes; troupe.sharding.max-object-bytes is "
                  + maxBytes
                  + (maxBytes < settings.maxObjectBytes()
                      ? ", an eighth of the heap: raise -Xmx on all nodes"
                      : "")));
    } else {
      Request request = withClock(requests.begin(command));
      send(Command.newBuilder().setRequest(request).build(), request.getNumber(), callback);
    }
  }

  private Request withClock(Request request) {
    long clock = shared.offsetClock().timeFor(request.getCommand());
    return clock == 0 ? request : request.toBuilder().setClock(clock).build();
  }

  long givenUpCount() {
    return requests.givenUpCount();
  }

  private void send(Command command, long number, WriteCallback callback) {
    if (command.getSerializedSize() <= LargeWrites.PIECE_BYTES) {
      new Write(command, number, callback).start();
    } else {
      sendInPieces(command, number, callback);
    }
  }

  private void sendInPieces(Command command, long number, WriteCallback callback) {
    largeWrites
        .write(command)
        .whenComplete((reply, failure) -> {
          if (failure == null) {
            answered(number, reply, callback);
          } else {
            failed(number, Stages.causeOf(failure), callback);
          }
        });
  }

  private CompletionStage<Reply> sendPiece(Command piece) {
    Staged staged = new Staged();
    new Write(piece, NOT_NUMBERED, staged).start();
    return staged.result();
  }

  private void answered(long number, Reply reply, WriteCallback callback) {
    if (number == NOT_NUMBERED) {
      callback.onReply(reply);
      return;
    }
    requests.answered(number);
    if (reply.getClock() != 0) {
      shared.offsetClock().follow(reply.getClock());
    }
    if (reply.hasRefused() && reply.getRefused().getReason() == Refused.Reason.EXPIRED) {
      callback.onFailure(
          new JournalException.Unavailable(
              "shard " + shard + " did not answer within troupe.sharding.hold-timeout"));
    } else {
      callback.onReply(reply);
    }
  }

  private void failed(long number, Throwable failure, WriteCallback callback) {
    if (failure instanceof JournalException.Overloaded) { // that was never sent
      requests.answered(number);
    } else {
      requests.givenUp(number);
    }
    callback.onFailure(failure);
  }

  /** A command that fits into a message. */
  private final class Write extends Retries.Held {
    private final Command command;
    private final long number;
    private final WriteCallback callback;

    /** Whether this attempt has waited for the end of a hold. */
    private boolean wasHeld;

    private Write(Command command, long number, WriteCallback callback) {
      super(retries);
      this.command = command;
      this.number = number;
      this.callback = callback;
    }

    private void start() {
      shared.activity().begin();
      run();
    }

    @Override
    public void run() {
      wasHeld = false;
      group.write(command, this);
    }

    @Override
    void onReply(Reply reply) {
      if (reply.hasRefused() && reply.getRefused().hasHold()) {
        onHold(reply.getRefused().getHold());
      } else if (begun.lacks(shard)) {
        answerOnceRecorded(reply);
      } else {
        answer(reply);
      }
    }

    /** The reply shows that the shard has committed an entry. */
    private void answerOnceRecorded(Reply reply) {
      begun
          .add(shard)
          .whenComplete((recorded, failure) -> {
            if (failure == null) {
              answer(reply);
            } else {
              repeat(
                  "the group ring has not recorded that this shard is bootstrapped, and needs a"
                      + " majority for that: see `troupe status`");
            }
          });
    }

    private void answer(Reply reply) {
      shared.activity().end();
      answered(number, reply, callback);
    }

    private void onHold(CutStep hold) {
      if (wasHeld) {
        repeat("writes are held for a backup or an export");
        return;
      }
      wasHeld = true;
      try {
        heldWrites.endOf(hold).thenRun(() -> group.write(command, this));
      } catch (IllegalStateException terminated) {
        onFailure(terminated);
      }
    }

    @Override
    void onFailure(Throwable failure) {
      shared.activity().end();
      failed(number, failure, callback);
    }
  }
}
