package io.troupe.sharding.internal.shard.client;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.proto.store.PromiseMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Gets {@link LeaderPromises} for this node's live queries, with one message for all shards that
 * another node leads, and answers the nodes that do so. A promise stays true, so messages may be
 * lost, late or repeated. Thread-safe.
 */
public final class PromiseRounds {
  private static final Logger LOG = LoggerFactory.getLogger(PromiseRounds.class);
  private static final String NAME = "troupe-offsets";
  private static final String PATH = "/system/" + NAME;
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  /** A shard never has an offset beyond {@code after} and up to {@code upTo}. */
  public record Promise(long after, long upTo) {}

  private record Question(NodeId node, long offset) {}

  /**
   * A question to one node.
   *
   * @param promises by shard; none if the node does not answer in time
   */
  private record Round(long offset, CompletableFuture<Map<Integer, Promise>> promises) {}

  private final ReplicaHost host;
  private final Shard.Shared shared;
  private final Supplier<Optional<Shards>> shards;
  private final boolean isPathTrusted;

  /** Each for {@link #TIMEOUT} at most. */
  private final Map<Question, Round> open = new ConcurrentHashMap<>();

  /** The last of the open rounds with each node. */
  private final Map<NodeId, Round> latest = new ConcurrentHashMap<>();

  /**
   * Starts the actor that takes the messages of other nodes.
   *
   * @param shards empty until they are placed
   */
  public PromiseRounds(
      ActorSystem<?> system, Shard.Shared shared, Supplier<Optional<Shards>> shards) {
    this.host = ReplicaHost.get(system);
    this.shared = shared;
    this.shards = shards;
    this.isPathTrusted = RemoteActors.maySelect(system.classicSystem(), PATH);
    SystemActors.startStateless(
        system, Behaviors.receive((_, bytes) -> onBytes(bytes)), NAME, ShardingDispatcher.SELECTOR);
  }

  /** Returns a promise that reaches an offset, or empty if the shard's leader gives none. */
  public CompletionStage<Optional<Promise>> ask(Shard shard, long offset) {
    NodeId leader = shard.leader().orElse(null);
    if (shared.self().equals(leader)) {
      OptionalLong passed = shard.link().promises().promise(offset);
      return CompletableFuture.completedStage(
          passed.isPresent()
              ? Optional.of(new Promise(passed.getAsLong(), offset))
              : Optional.empty());
    } else if (leader == null || !isPathTrusted || !host.isReachable(leader)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return roundWith(leader, offset)
        .promises()
        .thenApply(promises -> Optional.ofNullable(promises.get(shard.number())));
  }

  private synchronized Round roundWith(NodeId node, long offset) {
    Round last = latest.get(node);
    if (last != null && last.offset() >= offset) {
      return last;
    }
    Question question = new Question(node, offset);
    Round round = new Round(offset, new CompletableFuture<>());
    shared.schedule(
        TIMEOUT,
        () -> {
          close(question, round);
          round.promises().complete(Map.of());
        });
    open.put(question, round);
    latest.put(node, round);
    send(node, PromiseMessage.newBuilder().setOffset(offset));
    return round;
  }

  private synchronized void close(Question question, Round round) {
    open.remove(question, round);
    latest.remove(question.node(), round);
  }

  private void send(NodeId node, PromiseMessage.Builder message) {
    byte[] bytes = message.setSender(shared.self().value()).build().toByteArray();
    host.addressOf(node)
        .ifPresent(address -> host.surroundings().actorAt(address, PATH).accept(bytes));
  }

  private Behavior<Object> onBytes(Object bytes) {
    try {
      if (bytes instanceof byte[] encoded) {
        PromiseMessage message = PromiseMessage.parseFrom(encoded);
        Question question = new Question(new NodeId(message.getSender()), message.getOffset());
        if (message.getIsAnswer()) {
          onAnswer(question, message);
        } else {
          answer(question);
        }
      }
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      LOG.warn("A message about offsets is not readable, and is dropped", e);
    }
    return Behaviors.same();
  }

  private void answer(Question question) {
    PromiseMessage.Builder answer =
        PromiseMessage.newBuilder().setIsAnswer(true).setOffset(question.offset());
    for (Shard shard : shards.get().map(Shards::all).orElse(List.of())) {
      shard
          .link()
          .promises()
          .promise(question.offset())
          .ifPresent(passed -> answer.addShards(shard.number()).addPassed(passed));
    }
    send(question.node(), answer);
  }

  private void onAnswer(Question question, PromiseMessage answer) {
    if (answer.getShardsCount() != answer.getPassedCount()) {
      throw new IllegalArgumentException("it does not have one offset for each shard");
    }
    Round round = open.get(question);
    if (round != null) {
      Map<Integer, Promise> promises = new HashMap<>();
      for (int i = 0; i < answer.getShardsCount(); i++) {
        promises.put(answer.getShards(i), new Promise(answer.getPassed(i), answer.getOffset()));
      }
      round.promises().complete(promises);
    }
  }
}
