package io.troupe.sharding.internal.shard.client;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadView;
import io.troupe.sharding.internal.proto.views.ShardListing;
import io.troupe.sharding.internal.proto.views.ViewBatch;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.CodedOutputStream;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Reads a view in many shards, with one message to each node that leads some of them, and answers
 * the nodes that do so. That node reads each shard after the question has arrived, so a listing is
 * as current as one from {@link Shard#readRows}. Whatever an answer lacks, or does not bring in
 * time, is read from the shard itself. So messages may be lost, late or repeated. Thread-safe.
 */
public final class ViewBatches {

  private static final Logger LOG = LoggerFactory.getLogger(ViewBatches.class);
  private static final String NAME = "troupe-views";
  private static final String PATH = "/system/" + NAME;

  /** Less than a failover takes, so a read waits no longer for a lost node than it must anyway. */
  private static final Duration TIMEOUT = Duration.ofMillis(400);

  /** More rows from each shard would seldom fit into an answer. */
  private static final int MAX_ROWS_OF_SHARD = 16;

  private record Place(int shard, int query) {}

  private final ReplicaHost host;
  private final Shard.Shared shared;
  private final Supplier<Optional<Shards>> ownShards;
  private final boolean isPathTrusted;
  private final AtomicLong questions = new AtomicLong();

  /** By the number of the question, each for {@link #TIMEOUT} at most. */
  private final Map<Long, CompletableFuture<List<ShardListing>>> open = new ConcurrentHashMap<>();

  /**
   * Starts the actor that takes the messages of other nodes.
   *
   * @param ownShards empty until they are placed
   */
  public ViewBatches(
      ActorSystem<?> system, Shard.Shared shared, Supplier<Optional<Shards>> ownShards) {
    this.host = ReplicaHost.get(system);
    this.shared = shared;
    this.ownShards = ownShards;
    this.isPathTrusted = RemoteActors.maySelect(system.classicSystem(), PATH);
    SystemActors.startStateless(
        system, Behaviors.receive((_, bytes) -> onBytes(bytes)), NAME, ShardingDispatcher.SELECTOR);
  }

  /** Asks one shard. The listing reflects every write that was acknowledged before this call. */
  public static CompletionStage<Listing> read(Shard shard, ReadView query) {
    return shard.readRows(Query.newBuilder().setView(query)).thenApply(Reply::getListing);
  }

  /** Does the same for each shard and each query. All listings of a shard follow each other. */
  public List<CompletionStage<Listing>> read(List<Shard> shards, List<ReadView> queries) {
    Map<Integer, CompletionStage<Map<Place, Listing>>> answers = askLeaders(shards, queries);
    List<CompletionStage<Listing>> listings = new ArrayList<>();
    for (Shard shard : shards) {
      CompletionStage<Map<Place, Listing>> answer = answers.get(shard.number());
      for (int index = 0; index < queries.size(); index++) {
        ReadView query = queries.get(index);
        Place place = new Place(shard.number(), index);
        listings.add(
            answer == null
                ? read(shard, query)
                : answer.thenCompose(found ->
                    found.containsKey(place)
                        ? CompletableFuture.completedStage(found.get(place))
                        : read(shard, query)));
      }
    }
    return listings;
  }

  /**
   * Returns the answer of each shard's leader, by the shard's number, if another node was asked.
   */
  private Map<Integer, CompletionStage<Map<Place, Listing>>> askLeaders(
      List<Shard> shards, List<ReadView> queries) {
    if (!isPathTrusted
        || !shared.compatibility().supports(Feature.VIEW_BATCHES)
        || queries.stream().anyMatch(query -> query.getLimit() > MAX_ROWS_OF_SHARD)) {
      return Map.of();
    }
    Map<NodeId, List<Integer>> byLeader = new LinkedHashMap<>();
    for (Shard shard : shards) {
      shard
          .leader()
          .ifPresent(
              it -> byLeader.computeIfAbsent(it, _ -> new ArrayList<>()).add(shard.number()));
    }
    Map<Integer, CompletionStage<Map<Place, Listing>>> answers = new HashMap<>();
    byLeader.forEach((node, numbers) -> {
      if (!node.equals(shared.self()) && host.isReachable(node)) {
        CompletionStage<Map<Place, Listing>> answer = ask(node, numbers, queries);
        numbers.forEach(number -> answers.put(number, answer));
      }
    });
    return Map.copyOf(answers);
  }

  private CompletionStage<Map<Place, Listing>> ask(
      NodeId node, List<Integer> shards, List<ReadView> queries) {
    long number = questions.incrementAndGet();
    CompletableFuture<List<ShardListing>> answer = new CompletableFuture<>();
    Cancellable timer =
        shared
            .scheduler()
            .scheduleOnce(TIMEOUT, () -> answer.complete(List.of()), shared.executor());
    open.put(number, answer);
    ViewBatch.Builder question =
        ViewBatch.newBuilder()
            .setSender(shared.self().value())
            .setRun(shared.run())
            .setNumber(number);
    CompletionStage<Map<Place, Listing>> byPlace =
        answer.thenApply(listings -> {
          open.remove(number);
          timer.cancel();
          Map<Place, Listing> found = new HashMap<>();
          listings.forEach(
              it -> found.put(new Place(it.getShard(), it.getQuery()), it.getListing()));
          return found;
        });
    host.tell(
        node, PATH, question.addAllShards(shards).addAllQueries(queries).build().toByteArray());
    return byPlace;
  }

  private Behavior<Object> onBytes(Object bytes) {
    try {
      if (bytes instanceof byte[] encoded) {
        ViewBatch batch = ViewBatch.parseFrom(encoded);
        if (!batch.getIsAnswer()) {
          answer(new NodeId(batch.getSender()), batch);
        } else if (batch.getRun() == shared.run()) { // an earlier run has used the same numbers
          Optional.ofNullable(open.get(batch.getNumber()))
              .ifPresent(it -> it.complete(batch.getListingsList()));
        }
      }
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      LOG.warn("A message about a view is not readable, and is dropped", e);
    }
    return Behaviors.same();
  }

  private void answer(NodeId sender, ViewBatch question) {
    List<Shard> all = ownShards.get().map(Shards::all).orElse(List.of());
    Stream<CompletionStage<Optional<ShardListing>>> reads =
        question.getShardsList().stream()
            .filter(number -> number >= 0 && number < all.size())
            .map(all::get)
            .filter(shard -> shard.leader().equals(Optional.of(shared.self())))
            .flatMap(shard ->
                IntStream.range(0, question.getQueriesCount())
                    .mapToObj(index -> readFor(question, shard, index)));
    Stages.all(reads)
        .thenAccept(found -> host.tell(sender, PATH, answerWith(question, found).toByteArray()));
  }

  /** The node that asks meets a failure itself, when it reads what the answer lacks. */
  private static CompletionStage<Optional<ShardListing>> readFor(
      ViewBatch question, Shard shard, int index) {
    ShardListing.Builder place = ShardListing.newBuilder().setShard(shard.number()).setQuery(index);
    return read(shard, question.getQueries(index))
        .handle(
            (listing, _) -> Optional.ofNullable(listing).map(it -> place.setListing(it).build()));
  }

  /** Leaves out the listings that do not fit into one message. */
  private static ViewBatch answerWith(ViewBatch question, List<Optional<ShardListing>> found) {
    ViewBatch.Builder answer =
        ViewBatch.newBuilder()
            .setIsAnswer(true)
            .setRun(question.getRun())
            .setNumber(question.getNumber());
    int room = PageBuilder.MAX_BYTES;
    for (ShardListing listing : found.stream().flatMap(Optional::stream).toList()) {
      int bytes = CodedOutputStream.computeMessageSize(ViewBatch.LISTINGS_FIELD_NUMBER, listing);
      if (bytes <= room) {
        answer.addListings(listing);
        room -= bytes;
      }
    }
    return answer.build();
  }
}
