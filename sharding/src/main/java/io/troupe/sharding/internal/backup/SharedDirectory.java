package io.troupe.sharding.internal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.cut.NodeRequests;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Checks that all nodes have the same directory as the target of their schedule. Any node may take
 * the next backup, and one on a disk of its own is lost with that node. So the node that takes a
 * backup writes a marker, and asks the others whether they see it. Thread-safe.
 *
 * <p>A node that does not answer fails no backup, as backups must go on while a node is down or
 * starting. Such a node takes no backup either, and is asked again before the next one.
 */
final class SharedDirectory {
  /** Nodes that start together open their shards at slightly different times. */
  private static final int MAX_ATTEMPTS = 3;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final BackupSettings settings;
  private final String prefix;
  private final ReplicaHost host;
  private final NodeRequests requests;
  private final Supplier<List<NodeId>> nodes;
  private final Steps steps;

  /**
   * Answers other nodes from now on.
   *
   * @param store when the store was founded, as several stores may have one directory
   * @param nodes gives all nodes of the cluster
   */
  SharedDirectory(
      BackupSettings settings,
      long store,
      ReplicaHost host,
      NodeRequests requests,
      Supplier<List<NodeId>> nodes,
      Steps steps) {
    this.settings = settings;
    this.prefix = "marker-" + store + "-";
    this.host = host;
    this.requests = requests;
    this.nodes = nodes;
    this.steps = steps;
    requests.serve(
        CutMessage.BodyCase.MARKER,
        request ->
            steps.blocking(
                () -> CutMessage.newBuilder().setMarkerFault(lookFor(request.getMarker()))));
  }

  private Optional<Path> directory() {
    return settings.target().flatMap(Targets::directoryIn);
  }

  private String nameOf(long marker) {
    return prefix + HexFormat.of().toHexDigits(marker);
  }

  /** Looks the name up, as a client of NFS may list a directory from its cache. */
  private String lookFor(long marker) {
    Optional<Path> directory = directory();
    if (directory.isEmpty()) {
      return "has no directory as its target";
    }
    return Files.exists(directory.get().resolve(nameOf(marker)))
        ? ""
        : "does not see it in " + directory.get();
  }

  /**
   * Fails with a {@link Refusal} if the schedule's target is a directory that another node does not
   * share. Call it under the {@link BackupLock}.
   *
   * @param target the schedule's
   * @param marker a number that no node has used before
   */
  CompletionStage<?> require(BackupTarget target, long marker) {
    List<NodeId> others = nodes.get().stream().filter(it -> !it.equals(requests.self())).toList();
    if (directory().isEmpty()
        || others.isEmpty()
        || !host.compatibility().supports(Feature.BACKUP_MARKERS)) {
      return completedStage(true);
    }
    return steps
        .blocking(() -> write(target, marker))
        .thenCompose(_ -> Stages.all(others.stream().map(node -> faultOf(node, marker, 1))))
        .thenCompose(answers ->
            steps.blocking(() -> {
              target.delete(nameOf(marker));
              requireNone(answers.stream().flatMap(Optional::stream).toList());
              return true;
            }));
  }

  /** Also deletes the markers that a crash has left. */
  private boolean write(BackupTarget target, long marker) throws IOException {
    for (BackupTarget.Entry left : target.list(prefix)) {
      target.delete(left.name());
    }
    return target.create(nameOf(marker), new byte[0], 0);
  }

  private CompletionStage<Optional<String>> faultOf(NodeId node, long marker, int attempt) {
    return requests
        .ask(node, CutMessage.newBuilder().setMarker(marker))
        .thenApply(answer -> fault(node, answer.getMarkerFault()))
        .exceptionallyCompose(_ ->
            attempt == MAX_ATTEMPTS || !host.isReachable(node)
                ? completedStage(Optional.empty())
                : steps.pause(PAUSE).thenCompose(_ -> faultOf(node, marker, attempt + 1)));
  }

  private static Optional<String> fault(NodeId node, String why) {
    return why.isEmpty() ? Optional.empty() : Optional.of("node " + node.value() + " " + why);
  }

  private void requireNone(List<String> faults) {
    if (!faults.isEmpty()) {
      throw new Refusal(
          ("all nodes must share the directory in troupe.sharding.backup.target: mount it on all of"
                  + " them, or use a bucket. Node %s has written a marker there, and %s")
              .formatted(requests.self().value(), String.join("; ", faults)));
    }
  }
}
