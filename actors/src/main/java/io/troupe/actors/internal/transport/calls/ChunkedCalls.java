package io.troupe.actors.internal.transport.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.internal.transport.BulkRoad;
import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.BulkChunk.Kind;
import io.troupe.actors.spi.BulkCalls;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@link BulkCalls} of one node. No chunk is sent again: a loss fails its call. Thread-safe.
 */
public final class ChunkedCalls implements BulkCalls {
  /** A request counts for at least so much, as its answer may be large. */
  private static final int LEAST_REQUEST_BYTES = 128 << 10;

  /**
   * The parts that the calls work with.
   *
   * @param executor runs servers and completes answers; may block
   * @param firstCall is larger than the numbers of this node's earlier runs
   * @param budgetBytes a request is refused while other nodes' requests and their answers take as
   *     much
   */
  public record Setup(
      BulkRoad road,
      Predicate<NodeId> isReachable,
      LongSupplier clock,
      BiConsumer<Duration, Runnable> scheduler,
      Executor executor,
      long firstCall,
      long budgetBytes) {}

  private record Key(NodeId node, long call) {}

  /** A call of this node. */
  private static final class Asked {
    private final CompletableFuture<byte[]> result = new CompletableFuture<>();
    private final Silence silence = new Silence();
    private @Nullable IncomingMessage answer;
  }

  /**
   * A call of another node, until it is answered.
   *
   * @param request empty if it was refused, so that its further chunks are dropped
   */
  private record Taken(Optional<IncomingMessage> request, long bytes, Silence silence) {}

  private final Setup setup;
  private final Map<String, Function<byte[], CompletionStage<byte[]>>> servers =
      new ConcurrentHashMap<>();
  private final Map<Key, Asked> asked = new LinkedHashMap<>();
  private final Map<Key, Taken> taken = new LinkedHashMap<>();
  private final Map<NodeId, MessageQueue> queues = new LinkedHashMap<>();
  private long nextCall;
  private boolean isTicking;

  public ChunkedCalls(Setup setup) {
    this.setup = setup;
    this.nextCall = setup.firstCall();
    setup.road().receiveCalls(this::receive);
  }

  @Override
  public void serve(String service, Function<byte[], CompletionStage<byte[]>> server) {
    servers.put(service, server);
  }

  @Override
  public synchronized CompletionStage<byte[]> ask(NodeId node, String service, byte[] request) {
    if (!setup.road().isUnderstood()) {
      return CompletableFuture.failedStage(new Failed("may run an older release", false));
    } else if (!setup.isReachable().test(node)) {
      return CompletableFuture.failedStage(new Failed("is unreachable", false));
    }
    Asked call = new Asked();
    long number = nextCall++;
    asked.put(new Key(node, number), call);
    send(node, new OutgoingMessage(number, Kind.REQUEST, service, request, call.silence));
    return call.result;
  }

  private void send(NodeId to, OutgoingMessage message) {
    queues
        .computeIfAbsent(
            to,
            first ->
                new MessageQueue(
                    to,
                    setup.road(),
                    setup.clock(),
                    () -> setup.executor().execute(() -> onGranted(to))))
        .add(message);
    keepTicking();
  }

  private synchronized void onGranted(NodeId to) {
    Optional.ofNullable(queues.get(to)).ifPresent(MessageQueue::send);
  }

  private synchronized void receive(NodeId from, BulkChunk chunk) {
    Key key = new Key(from, chunk.call());
    if (chunk.kind() == Kind.REQUEST) {
      onRequest(key, chunk);
    } else {
      onAnswer(key, chunk);
    }
  }

  private void onRequest(Key key, BulkChunk chunk) {
    Taken call = taken.get(key);
    if (call == null) {
      call = admit(key, chunk.totalBytes());
      taken.put(key, call);
      keepTicking();
    }
    call.silence().moved();
    IncomingMessage request = call.request().orElse(null);
    if (request != null && request.add(chunk)) {
      Function<byte[], CompletionStage<byte[]>> server =
          servers.getOrDefault(
              chunk.service(),
              early -> CompletableFuture.failedStage(new Failed("is not ready yet", false)));
      CompletionStage<byte[]> whole =
          CompletableFuture.supplyAsync(request::join, setup.executor());
      whole
          .thenComposeAsync(server, setup.executor())
          .whenCompleteAsync((answer, failure) -> onServed(key, answer, failure), setup.executor());
    }
  }

  private Taken admit(Key key, int requestBytes) {
    long heldBytes =
        taken.values().stream().mapToLong(Taken::bytes).sum()
            + queues.values().stream().mapToLong(MessageQueue::answerBytes).sum();
    if (heldBytes >= setup.budgetBytes()) {
      answer(key, Kind.BUSY, new byte[0]);
      return new Taken(Optional.empty(), 0, new Silence());
    }
    return new Taken(
        Optional.of(new IncomingMessage(requestBytes)),
        Math.max(requestBytes, LEAST_REQUEST_BYTES),
        new Silence());
  }

  private synchronized void onServed(
      Key key, byte @Nullable [] answer, @Nullable Throwable failure) {
    if (taken.remove(key) == null) {
      return; // the other node has given up by now
    }
    if (failure != null) {
      answer(
          key, Kind.FAILURE, String.valueOf(Stages.causeOf(failure).getMessage()).getBytes(UTF_8));
    } else {
      answer(key, Kind.ANSWER, Objects.requireNonNull(answer));
    }
  }

  private void answer(Key key, Kind kind, byte[] bytes) {
    send(key.node(), new OutgoingMessage(key.call(), kind, "", bytes, new Silence()));
  }

  private void onAnswer(Key key, BulkChunk chunk) {
    Asked call = asked.get(key);
    if (call == null) {
      return;
    }
    call.silence.moved();
    IncomingMessage answer =
        Objects.requireNonNullElseGet(call.answer, () -> new IncomingMessage(chunk.totalBytes()));
    call.answer = answer;
    if (answer.add(chunk)) {
      asked.remove(key);
      call.silence.end();
      Kind kind = chunk.kind();
      setup.executor().execute(() -> complete(call.result, kind, answer.join()));
    }
  }

  private static void complete(CompletableFuture<byte[]> result, Kind kind, byte[] bytes) {
    if (kind == Kind.ANSWER) {
      result.complete(bytes);
    } else if (kind == Kind.BUSY) {
      result.completeExceptionally(new Failed("has no room for the request now", true));
    } else {
      result.completeExceptionally(new Failed(new String(bytes, UTF_8), false));
    }
  }

  private void keepTicking() {
    if (!isTicking && !(asked.isEmpty() && taken.isEmpty() && queues.isEmpty())) {
      isTicking = true;
      setup.scheduler().accept(Silence.TICK, this::tick);
    }
  }

  private synchronized void tick() {
    isTicking = false;
    for (Asked call : asked.values()) {
      if (call.silence.tick()) {
        setup
            .executor()
            .execute(() -> call.result.completeExceptionally(new Failed("does not answer", false)));
      }
    }
    asked.values().removeIf(call -> call.silence.isOver());
    taken.values().removeIf(call -> call.silence().tick());
    queues.values().forEach(MessageQueue::tick);
    queues.values().removeIf(MessageQueue::isEmpty);
    keepTicking();
  }
}
