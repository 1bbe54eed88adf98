package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.plugin.Pending;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.client.WriteCallback;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.jspecify.annotations.Nullable;

/**
 * Some atomic writes of one persistence id on their way to its shard. They wait for the earlier
 * requests of that id, are encoded where users' code runs, and are sent as one command, or as
 * several one after the other if they are large.
 */
abstract class EventWrite extends Pending.Request implements WriteCallback {
  /** The parts that all writes of one journal share. */
  record Setup(NodeRun run, ShardAccess shards, Appends appends, Pending pending, Claims claims) {}

  private final Setup setup;
  private final List<AtomicWrite> writes;
  private final UnaryOperator<PersistentRepr> adapter;
  private final Claimant actor;
  private final boolean isMeasured;
  private final long startNanos;
  private List<Append.Builder> commands = List.of();
  private List<Optional<Exception>> rejections = List.of();
  private WithRows.@Nullable Source rowSource;
  private @Nullable Shard shard;
  private int sent;

  /**
   * @param writes at least one
   */
  EventWrite(
      Setup setup,
      List<AtomicWrite> writes,
      UnaryOperator<PersistentRepr> adapter,
      Claimant actor) {
    super(writes.get(0).persistenceId());
    this.setup = setup;
    this.writes = writes;
    this.adapter = adapter;
    this.actor = actor;
    this.isMeasured = setup.run().measurements().hasListeners();
    this.startNanos = isMeasured ? setup.run().clock().getAsLong() : 0;
  }

  /** Has the one atomic write stored with rows. Call it before the write gets its turn. */
  final EventWrite with(WithRows.@Nullable Source rows) {
    rowSource = rows;
    return this;
  }

  /**
   * The events are stored. This may be called on a thread of consensus.
   *
   * @param rejections for each atomic write, why it was left out
   */
  abstract void succeed(List<Optional<Exception>> rejections);

  /** The events may not be stored. This may be called on a thread of consensus. */
  abstract void fail(Throwable cause);

  @Override
  public final void run() {
    if (actor.host().isEmpty()) { // the host of an entity has noted its caller
      setup.shards().pace().noteCall();
    }
    try {
      Appends.Encoded encoded = setup.appends().encode(persistenceId(), writes, adapter);
      commands = encoded.commands();
      rejections = encoded.rejections();
      if (!commands.isEmpty()) {
        Names.require("persistence id", persistenceId());
      }
      if (rowSource != null && !commands.isEmpty()) {
        rowSource.begin().ifPresent(commands.get(0)::setRows);
      }
    } catch (Throwable thrown) { // whatever a serializer throws, the next write must get its turn
      onFailure(thrown);
      return;
    }
    sendNext();
  }

  private void sendNext() {
    if (sent == commands.size()) {
      end(null);
      return;
    }
    if (shard == null) {
      Shards shards = setup.shards().open().toCompletableFuture().getNow(null);
      if (shards == null) {
        setup.shards().open().thenRun(this::sendNext);
        return;
      }
      shard = shards.of(persistenceId());
    }
    Append.Builder next = commands.get(sent++).setActor(actor.inChange(persistenceId()));
    // Any later write of an erased actor is refused for its number.
    next.setNeedsClaim(next.getAfter() == 0);
    shard.write(Command.newBuilder().setAppend(next).build(), this);
  }

  @Override
  public final void onReply(Reply reply) {
    if (reply.hasRefused()) {
      end(Results.refusal(reply));
    } else {
      sendNext();
    }
  }

  @Override
  public final void onFailure(Throwable failure) {
    end(failure);
  }

  /** The answer comes before the next write begins, so that answers keep their order. */
  private void end(@Nullable Throwable failure) {
    setup.claims().noteEndedWrite(persistenceId());
    try {
      if (isMeasured) {
        measure(failure == null);
      }
      if (rowSource != null) {
        endRows(rowSource, failure);
      }
      if (failure == null) {
        succeed(rejections);
      } else {
        fail(failure);
      }
    } finally {
      setup.pending().end(this);
    }
  }

  private void endRows(WithRows.Source source, @Nullable Throwable failure) {
    if (failure == null && rejections.get(0).isPresent()) {
      source.rejected(rejections.get(0).get());
    } else {
      source.end(failure);
    }
  }

  private void measure(boolean hasSucceeded) {
    int events = 0;
    int stored = 0;
    for (int i = 0; i < writes.size(); i++) {
      events += writes.get(i).size();
      stored += hasSucceeded && rejections.get(i).isEmpty() ? writes.get(i).size() : 0;
    }
    Measurements.OfType type = setup.run().measurements().ofPersistenceId(persistenceId());
    if (stored > 0) {
      type.persisted(stored, setup.run().clock().getAsLong() - startNanos);
    }
    if (stored < events) {
      type.persistFailed();
    }
  }
}
