package io.troupe.sharding.internal.backup.cut;

import io.troupe.actors.spi.BulkCalls;
import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import troupe.shaded.protobuf.CodedInputStream;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;
import troupe.shaded.protobuf.UnsafeByteOperations;

/**
 * One kind of request to other nodes that is large, or whose answer is: see {@link BulkCalls}. The
 * fields of bytes in a message that arrives share one array with it. Thread-safe.
 */
public final class LargeCall<Q extends MessageLite, A extends MessageLite> {
  private final ReplicaHost host;
  private final String service;
  private final Parser<A> answers;

  LargeCall(
      ReplicaHost host,
      String service,
      Parser<Q> requests,
      Parser<A> answers,
      Function<Q, CompletionStage<A>> server) {
    this.host = host;
    this.service = service;
    this.answers = answers;
    host.bulkCalls()
        .serve(
            service,
            request -> server.apply(parse(requests, request)).thenApply(MessageLite::toByteArray));
  }

  /** Returns whether the other nodes understand such calls. */
  public boolean isUnderstood() {
    return host.compatibility().supports(Feature.BULK);
  }

  /**
   * Returns the answer of another node, or fails with {@link NoAnswer}.
   *
   * @param ifBusy stands for the answer of a node that has no room for the request now
   */
  public CompletionStage<A> ask(NodeId node, Q request, Optional<A> ifBusy) {
    return host.bulkCalls()
        .ask(node, service, request.toByteArray())
        .thenApply(answer -> parse(answers, answer))
        .exceptionally(failure -> {
          Throwable cause = Stages.causeOf(failure);
          return ifBusy
              .filter(it -> cause instanceof BulkCalls.Failed failed && failed.isBusy())
              .orElseThrow(() -> new NoAnswer(String.valueOf(cause.getMessage())));
        });
  }

  private static <M> M parse(Parser<M> parser, byte[] bytes) {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
    in.enableAliasing(true);
    try {
      return parser.parseFrom(in);
    } catch (InvalidProtocolBufferException e) {
      throw new NoAnswer("has met a message that is not readable: " + e.getMessage());
    }
  }
}
