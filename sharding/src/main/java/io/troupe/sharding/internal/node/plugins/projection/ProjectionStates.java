package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.proto.projection.Layout;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.ReadStateIds;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToIntFunction;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/** Reads, lists and writes the durable states of projections. Thread-safe. */
public record ProjectionStates(ShardAccess access, NodeRun run) {
  static final int VERSION = 1;

  private static final int MAX_IDS_OF_SHARD = 10_000;

  /** Returns the position in a state; the default instance if the state is absent. */
  public static Position positionIn(String id, StateRecord state) {
    return parse(id, state, Position.parser(), Position::getVersion);
  }

  /** Returns the layout in a state; one without ranges if the state is absent. */
  public static Layout layoutIn(String id, StateRecord state) {
    return parse(id, state, Layout.parser(), Layout::getVersion);
  }

  private static <M> M parse(
      String id, StateRecord state, Parser<M> parser, ToIntFunction<M> version) {
    try {
      M parsed = parser.parseFrom(state.getState().getPayload());
      if (Integer.compareUnsigned(version.applyAsInt(parsed), VERSION) > 0) {
        throw new IllegalStateException(
            "a later release of Troupe has written the state of " + id + ": upgrade this node");
      }
      return parsed;
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("the state of " + id + " is not readable", e);
    }
  }

  CompletionStage<StateRecord> read(String id) {
    Query query = Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)).build();
    return access
        .open()
        .thenCompose(shards -> shards.of(id).read(query))
        .thenApply(page ->
            page.getItemsCount() == 0
                ? StateRecord.getDefaultInstance()
                : StateStorage.parse(page.getItems(0)));
  }

  /** Replaces a revision, and returns false if that is no longer the newest. */
  CompletionStage<Boolean> replace(String id, long revision, MessageLite value) {
    Serialized.Builder state =
        Serialized.newBuilder()
            .setSerializerId(OwnStates.BYTES_SERIALIZER)
            .setPayload(value.toByteString());
    return write(id, revision, ChangeState.newBuilder().setState(state));
  }

  /** Deletes a revision, and returns false if that is no longer the newest. */
  CompletionStage<Boolean> delete(String id, long revision) {
    return write(id, revision, ChangeState.newBuilder());
  }

  private CompletionStage<Boolean> write(String id, long revision, ChangeState.Builder change) {
    return access
        .open()
        .thenCompose(shards -> shards.of(id).write(command(id, revision + 1, change)))
        .thenApply(reply -> !reply.hasRefused());
  }

  private Command command(String id, long revision, ChangeState.Builder change) {
    return Command.newBuilder()
        .setChangeState(
            change
                .setPersistenceId(id)
                .setRevision(revision)
                .setChange(run.newRequest())
                .setTimestamp(run.currentMillis()))
        .build();
  }

  /** Adds the ids of a shard that begin with a prefix, from an id on, and returns the list. */
  static CompletionStage<List<String>> ids(
      Shard shard, boolean mayBeStale, String prefix, String from, List<String> found) {
    Query query = Query.newBuilder().setStateIds(ReadStateIds.newBuilder().setFrom(from)).build();
    return (mayBeStale ? shard.readHere(query) : shard.read(query))
        .thenCompose(page -> {
          String last = from;
          for (Item item : page.getItemsList()) {
            last = item.getPersistenceId();
            if (last.startsWith(prefix) && item.getNumber() > 0) {
              found.add(last);
            }
          }
          if (found.size() > MAX_IDS_OF_SHARD) {
            throw new IllegalStateException(
                "shard %d has more than %d offsets of projections: erase those of no use"
                    .formatted(shard.number(), MAX_IDS_OF_SHARD));
          }
          return page.getIsEnd() || !last.startsWith(prefix)
              ? CompletableFuture.completedStage(found)
              : ids(shard, mayBeStale, prefix, last + '\0', found);
        });
  }
}
