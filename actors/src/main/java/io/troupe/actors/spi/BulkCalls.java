package io.troupe.actors.spi;

import io.troupe.protocols.NodeId;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Requests to other nodes, and their answers, that are too large for other messages. They travel in
 * chunks, as fast as the link allows without delaying heartbeats and callers. They need {@link
 * Feature#BULK}. No array may be changed after it was handed over. Implemented by Troupe only.
 * Thread-safe.
 */
public interface BulkCalls {
  /** A call has no answer. The message continues the name of the other node. */
  final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isBusy;

    public Failed(String why, boolean isBusy) {
      super(why, null, false, false);
      this.isBusy = isBusy;
    }

    /** Returns whether the node had no room for the request now, and so has not served it. */
    public boolean isBusy() {
      return isBusy;
    }
  }

  /**
   * Answers the requests for a service from now on.
   *
   * @param server runs on {@code troupe.io-dispatcher}, and may block. The message of its failure
   *     is passed to the node that asks
   */
  void serve(String service, Function<byte[], CompletionStage<byte[]>> server);

  /**
   * Asks another node, which serves the request at most once. Calls may overtake each other. The
   * caller bounds how many it has under way.
   *
   * @return completes on {@code troupe.io-dispatcher}. Fails with {@link Failed} if the node is
   *     unreachable, if its server fails, or if the call has not moved for five seconds
   */
  CompletionStage<byte[]> ask(NodeId node, String service, byte[] request);
}
