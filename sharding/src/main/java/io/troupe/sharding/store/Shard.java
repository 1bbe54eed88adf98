package io.troupe.sharding.store;

import com.google.protobuf.ByteString;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.store.proto.Command;
import io.troupe.sharding.store.proto.Item;
import io.troupe.sharding.store.proto.Page;
import io.troupe.sharding.store.proto.Part;
import io.troupe.sharding.store.proto.Query;
import io.troupe.sharding.store.proto.ReadNewest;
import io.troupe.sharding.store.proto.Refused;
import io.troupe.sharding.store.proto.Reply;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * One shard as its users on this node see it. Requests are held while the shard has no leader: they
 * are tried again until they have an outcome, which does no harm because every command counts once.
 * What is too large for one message goes and comes in pieces. Thread-safe.
 */
public final class Shard {
  /** The largest command: with its frame and envelope it fits into a message between nodes. */
  private static final int MOST_BYTES = 96 << 10;

  /** At a time from one node: the shard has room for those of many nodes. */
  private static final int MOST_UPLOADS = 4;

  private static final Duration PAUSE = Duration.ofMillis(20);

  private final int number;
  private final NodeId self;
  private final Group<Command, Query, Reply> group;
  private volatile boolean isHere;
  private volatile List<NodeId> nodes;
  private volatile @Nullable NodeId leader;
  private final News news;
  private final StoreSettings settings;
  private final ActorSystem<?> system;
  private final Surroundings surroundings;
  private final Turns uploads = new Turns(MOST_UPLOADS);
  private final Semaphore uploadBytes;

  Shard(
      int number,
      Group<Command, Query, Reply> group,
      NodeId self,
      List<NodeId> nodes,
      News news,
      Semaphore uploadBytes,
      StoreSettings settings,
      ActorSystem<?> system) {
    this.number = number;
    this.group = group;
    this.self = self;
    this.nodes = nodes;
    this.isHere = nodes.contains(self);
    this.news = news;
    this.uploadBytes = uploadBytes;
    this.settings = settings;
    this.system = system;
    this.surroundings = Troupe.get(system).surroundings();
    group.watchLeader(now -> leader = now.leader().orElse(null));
  }

  /** Returns its number, from 0. */
  public int number() {
    return number;
  }

  /** Returns the group that keeps the shard. */
  public Group<Command, Query, Reply> group() {
    return group;
  }

  /** Returns what tells of new events. */
  public News news() {
    return news;
  }

  /**
   * Has a command carried out. Fails with {@link JournalException.Unavailable} if that was not
   * possible in time; then it may be carried out, or not.
   */
  public CompletionStage<Reply> write(Command command) {
    byte[] encoded = command.toByteArray();
    if (encoded.length <= MOST_BYTES) {
      return held(() -> group.write(command));
    }
    if (encoded.length > settings.maxObjectBytes()) {
      return CompletableFuture.failedFuture(
          new JournalException.Overloaded(
              "a write takes "
                  + encoded.length
                  + " bytes; troupe.sharding.max-object-bytes is "
                  + settings.maxObjectBytes()));
    }
    if (!uploadBytes.tryAcquire(encoded.length)) {
      return CompletableFuture.failedFuture(
          new JournalException.Overloaded(
              "a write of "
                  + encoded.length
                  + " bytes is refused: the large writes that wait on this node take "
                  + StoreSettings.MOST_LARGE_WRITES
                  + " times troupe.sharding.max-object-bytes already"));
    }
    return uploads
        .take(() -> upload(encoded))
        .whenComplete((reply, failure) -> uploadBytes.release(encoded.length));
  }

  private CompletionStage<Reply> upload(byte[] encoded) {
    UUID random = UUID.randomUUID();
    byte[] id =
        ByteBuffer.allocate(2 * Long.BYTES)
            .putLong(random.getMostSignificantBits())
            .putLong(random.getLeastSignificantBits())
            .array();
    return upload(encoded, ByteString.copyFrom(id), 0)
        .thenCompose(
            reply -> isLost(reply) ? upload(encoded) : CompletableFuture.completedFuture(reply));
  }

  private CompletionStage<Reply> upload(byte[] encoded, ByteString id, int piece) {
    int from = piece * MOST_BYTES;
    int length = Math.min(MOST_BYTES, encoded.length - from);
    boolean isLast = from + length == encoded.length;
    Command part =
        Command.newBuilder()
            .setPart(
                Part.newBuilder()
                    .setUpload(id)
                    .setNumber(piece)
                    .setLast(isLast)
                    .setBytes(ByteString.copyFrom(encoded, from, length)))
            .build();
    CompletionStage<Reply> done = held(() -> group.write(part));
    return isLast
        ? done
        : done.thenCompose(
            reply ->
                isLost(reply)
                    ? CompletableFuture.completedStage(reply)
                    : upload(encoded, id, piece + 1));
  }

  private static boolean isLost(Reply reply) {
    return reply.getRefused().getReason() == Refused.Reason.UPLOAD_LOST;
  }

  /**
   * Returns a page that reflects every write that was acknowledged before this call. Fails with
   * {@link JournalException.NotContiguous} if whoever asks has a successor.
   */
  public CompletionStage<Page> read(Query query) {
    return whole(query, Item.getDefaultInstance(), next -> held(() -> group.read(next)));
  }

  /** Other nodes hold the shard from now on. */
  void place(List<NodeId> now) {
    nodes = now;
    isHere = now.contains(self);
  }

  /** Returns the node that shall lead the shard. */
  public NodeId preferredLeader() {
    return nodes.get(0);
  }

  /** Returns the node that leads the shard, if this node knows it. */
  public Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  /** Returns the nodes that hold the shard. */
  public List<NodeId> nodes() {
    return nodes;
  }

  /** Returns whether this node has a whole replica of the shard. */
  public boolean isHere() {
    return isHere;
  }

  /** Makes a request that changes nothing, by which a node without a replica learns who leads. */
  public CompletionStage<Reply> findLeader() {
    return newest("", 0);
  }

  /**
   * Returns a page of what this node has, if it has a replica, which may lack the newest writes.
   */
  public CompletionStage<Page> readHere(Query query) {
    return whole(
        query,
        Item.getDefaultInstance(),
        next -> held(() -> isHere ? group.readLocal(next) : group.read(next)));
  }

  /**
   * Returns the number of the newest event of a persistence id, deleted or not.
   *
   * @param claim by which the persistent actor that asks has taken over the id: the answer is a
   *     refusal if another one has since then; 0 for others
   */
  public CompletionStage<Reply> newest(String persistenceId, long claim) {
    ReadNewest which =
        ReadNewest.newBuilder().setPersistenceId(persistenceId).setClaim(claim).build();
    return held(() -> group.read(Query.newBuilder().setNewest(which).build()));
  }

  private interface Reader {
    CompletionStage<Reply> read(Query query);
  }

  /**
   * @param begun what there is of the first item; if it was replaced meanwhile, all begins anew
   */
  private CompletionStage<Page> whole(Query query, Item begun, Reader reader) {
    return reader
        .read(query.toBuilder().setSkip(begun.getBytes().size()).build())
        .thenCompose(
            reply -> {
              if (reply.hasRefused()) {
                return CompletableFuture.failedFuture(
                    new JournalException.NotContiguous(reply.getRefused().getMessage()));
              }
              Page page = reply.getPage();
              if (page.getItemsCount() == 0) {
                return CompletableFuture.completedFuture(page);
              }
              Item first = page.getItems(0);
              boolean isOther =
                  first.getNumber() != begun.getNumber() || first.getOffset() != begun.getOffset();
              if (begun.getBytes().size() > 0 && isOther) {
                return whole(query, Item.getDefaultInstance(), reader);
              }
              Item now =
                  first.toBuilder().setBytes(begun.getBytes().concat(first.getBytes())).build();
              return now.getBytes().size() < now.getTotalBytes()
                  ? whole(query, now, reader)
                  : CompletableFuture.completedFuture(page.toBuilder().setItems(0, now).build());
            });
  }

  private CompletionStage<Reply> held(Supplier<CompletionStage<Outcome<Reply>>> request) {
    return attempt(request, surroundings.nanoTime() + settings.holdTimeout().toNanos());
  }

  private CompletionStage<Reply> attempt(
      Supplier<CompletionStage<Outcome<Reply>>> request, long deadlineNanos) {
    return request
        .get()
        .thenCompose(
            outcome ->
                outcome.match(
                    committed -> CompletableFuture.completedFuture(committed.reply()),
                    rejected ->
                        again(
                            request,
                            deadlineNanos,
                            rejected.reason() == Reason.TOO_LARGE,
                            rejected.message()),
                    unknown -> again(request, deadlineNanos, false, unknown.message())));
  }

  private CompletionStage<Reply> again(
      Supplier<CompletionStage<Outcome<Reply>>> request,
      long deadlineNanos,
      boolean isHopeless,
      String why) {
    if (isHopeless || surroundings.nanoTime() - deadlineNanos > 0) {
      return CompletableFuture.failedFuture(
          new JournalException.Unavailable(
              "shard "
                  + number
                  + " did not answer within troupe.sharding.hold-timeout ("
                  + settings.holdTimeout().toSeconds()
                  + " s): "
                  + why));
    }
    CompletableFuture<Reply> result = new CompletableFuture<>();
    system
        .scheduler()
        .scheduleOnce(
            PAUSE,
            () ->
                attempt(request, deadlineNanos)
                    .whenComplete(
                        (reply, failure) -> {
                          if (failure == null) {
                            result.complete(reply);
                          } else {
                            result.completeExceptionally(failure);
                          }
                        }),
            system.executionContext());
    return result;
  }
}
