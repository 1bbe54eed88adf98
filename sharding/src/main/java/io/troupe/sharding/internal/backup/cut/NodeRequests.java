package io.troupe.sharding.internal.backup.cut;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/**
 * Asks other nodes to read or to load their replicas, to look for a marker or to stop entities, and
 * answers them. No request passes through a shard's group. Messages are encoded {@link
 * CutMessage}s, and may be lost. Thread-safe.
 */
public final class NodeRequests {
  /** The most bytes of one request. More go in several, or in a {@link LargeCall}. */
  public static final int PIECE_BYTES = 128 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(NodeRequests.class);
  private static final String NAME = "troupe-cuts";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ReplicaHost host;
  private final LongSupplier numbers;
  private final Steps steps;
  private final Map<CutMessage.BodyCase, Server> servers = new ConcurrentHashMap<>();

  /** Each for {@link #TIMEOUT} at most. */
  private final Map<Long, CompletableFuture<CutMessage>> waiting = new ConcurrentHashMap<>();

  /** Answers the requests of one kind. */
  public interface Server {
    /** May block. A failure is passed to the node that asks. */
    CompletionStage<CutMessage.Builder> answer(CutMessage request);
  }

  /**
   * Starts the actor. Call it once on a node.
   *
   * @param numbers gives numbers that this node has not used before
   */
  public NodeRequests(ActorSystem<?> system, LongSupplier numbers, Steps steps) {
    this.host = ReplicaHost.get(system);
    this.numbers = numbers;
    this.steps = steps;
    SystemActors.startStateless(
        system, Behaviors.receive((_, message) -> onMessage(message)), NAME, ShardingDispatcher.IO);
  }

  public void serve(CutMessage.BodyCase kind, Server server) {
    servers.put(kind, server);
  }

  /**
   * Returns a kind of large request, and answers other nodes' from now on.
   *
   * @param server may block. A failure is passed to the node that asks
   */
  public <Q extends MessageLite, A extends MessageLite> LargeCall<Q, A> serveLarge(
      String service,
      Parser<Q> requests,
      Parser<A> answers,
      Function<Q, CompletionStage<A>> server) {
    return new LargeCall<>(host, service, requests, answers, server);
  }

  public NodeId self() {
    return host.self().orElseThrow();
  }

  /** Returns the answer of another node, or fails with {@link NoAnswer}. */
  public CompletionStage<CutMessage> ask(NodeId node, CutMessage.Builder request) {
    if (!host.isReachable(node)) {
      return CompletableFuture.failedStage(new NoAnswer("is unreachable"));
    }
    long number = numbers.getAsLong();
    CompletableFuture<CutMessage> answer = new CompletableFuture<>();
    Cancellable timeout =
        steps
            .scheduler()
            .scheduleOnce(
                TIMEOUT,
                () -> answer.completeExceptionally(new NoAnswer("does not answer")),
                steps.executor());
    waiting.put(number, answer);
    send(node, request.setRequest(number));
    return answer.whenComplete((message, failure) -> {
      waiting.remove(number);
      timeout.cancel();
    });
  }

  private void send(NodeId node, CutMessage.Builder message) {
    byte[] bytes = message.setSender(self().value()).build().toByteArray();
    host.addressOf(node)
        .ifPresent(
            address -> host.surroundings().actorAt(address, "/system/" + NAME).accept(bytes));
  }

  private Behavior<Object> onMessage(Object bytes) {
    try {
      if (bytes instanceof byte[] encoded) {
        CutMessage message = CutMessage.parseFrom(encoded);
        if (message.hasRead() || message.hasLoad() || message.hasMarker() || message.hasChanged()) {
          onRequest(message);
        } else {
          onAnswer(message);
        }
      }
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      LOG.warn("A message about a cut or a restore is not readable, and is dropped", e);
    }
    return Behaviors.same();
  }

  private void onRequest(CutMessage request) {
    NodeId sender = new NodeId(request.getSender());
    Server server =
        servers.getOrDefault(
            request.getBodyCase(),
            early -> CompletableFuture.failedStage(new NoAnswer("has not opened its shards")));
    CompletableFuture.completedStage(request)
        .thenCompose(server::answer)
        .exceptionally(failure ->
            CutMessage.newBuilder()
                .setMissing(String.valueOf(Stages.causeOf(failure).getMessage())))
        .thenAccept(message -> send(sender, message.setRequest(request.getRequest())));
  }

  private void onAnswer(CutMessage message) {
    CompletableFuture<CutMessage> asked = waiting.get(message.getRequest());
    if (asked != null && message.hasMissing()) {
      asked.completeExceptionally(new NoAnswer(message.getMissing()));
    } else if (asked != null) {
      asked.complete(message);
    }
  }
}
