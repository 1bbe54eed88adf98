package io.troupe.sharding.internal.backup.cut;

import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads each page of one shard at a cut from some replica that has the cut. Thread-safe. */
final class ReplicaChoice {
  /** A replica may not have applied the hold yet, so each is asked several times. */
  private static final int MAX_ROUNDS = 5;

  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Shard shard;
  private final CutTransport transport;
  private final Steps steps;

  /** The nodes that held the shard when the cut was taken. */
  private final List<NodeId> first;

  private volatile @Nullable NodeId lastAnswered;

  ReplicaChoice(Shard shard, CutTransport transport, Steps steps) {
    this.shard = shard;
    this.transport = transport;
    this.steps = steps;
    this.first = shard.nodes();
  }

  /** Fails with {@link Cut.Lost}. */
  CompletionStage<CutPage> read(ReadCut request) {
    return read(request, 1);
  }

  private CompletionStage<CutPage> read(ReadCut request, int round) {
    Map<NodeId, String> reasons = new TreeMap<>();
    return ask(candidates(request.getCut()), request, reasons)
        .exceptionallyCompose(failure -> {
          if (round < MAX_ROUNDS) {
            return steps.pause(PAUSE).thenCompose(paused -> read(request, round + 1));
          }
          throw new Cut.Lost(
              "no replica of shard "
                  + shard.number()
                  + " gives the state that was being read: "
                  + reasons.entrySet().stream()
                      .map(reason -> reason.getKey() + " " + reason.getValue())
                      .collect(Collectors.joining("; ")));
        });
  }

  /** This node comes first, and the one that shall lead last. */
  private List<NodeId> candidates(long cut) {
    Set<NodeId> nodes = new LinkedHashSet<>();
    if (shard.link().cuts().has(cut)) {
      nodes.add(transport.self());
    }
    NodeId last = lastAnswered;
    if (last != null) {
      nodes.add(last);
    }
    List<NodeId> leaderLast = new ArrayList<>(first);
    Collections.reverse(leaderLast);
    nodes.addAll(leaderLast);
    nodes.addAll(shard.nodes());
    return List.copyOf(nodes);
  }

  /** Asks one node after the other, and notes why each fails. */
  private CompletionStage<CutPage> ask(
      List<NodeId> nodes, ReadCut request, Map<NodeId, String> reasons) {
    NodeId node = nodes.getFirst();
    return transport
        .read(node, request)
        .thenApply(page -> {
          lastAnswered = node;
          return page;
        })
        .exceptionallyCompose(failure -> {
          reasons.put(node, String.valueOf(Stages.causeOf(failure).getMessage()));
          return nodes.size() == 1
              ? CompletableFuture.failedStage(failure)
              : ask(nodes.subList(1, nodes.size()), request, reasons);
        });
  }
}
