package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.Request;
import io.troupe.cli.client.StatusView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe nodes admit NODE}. */
@Command(
    name = "admit",
    mixinStandardHelpOptions = true,
    description = {
      "Let a drained node take its share of the shards again.",
      "",
      "If it runs, wait until no shard moves any more. That also follows a new node as it catches"
          + " up."
    })
public final class AdmitCommand implements Callable<Integer> {
  /** Shards move a few at a time, and the next moves are planned after a pause. */
  private static final Duration QUIET = Duration.ofSeconds(3);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NODE", description = "Its troupe.node-id.")
  private String node = "";

  @Option(
      names = "--old-copy",
      description =
          "Instead, let a node that has voted with a stale disk count again, if `troupe status`"
              + " asks for that. Gives up writes, and asks first.")
  private boolean isOldCopy;

  @Mixin private Confirmation confirmation = new Confirmation();

  private long busyNanos;

  @Override
  public Integer call() throws CommandFailure {
    NodeClient client = ConnectionOptions.of(spec).client();
    try (Printer out = new Printer(spec)) {
      if (isOldCopy) {
        confirmation.require(
            "The store goes on without the acknowledged writes that the stale disk has made it"
                + " forget. They stay only in the replicas that `troupe status` names as set"
                + " aside.");
        client.send(Request.post("/nodes/" + Request.encoded(node) + "/admit-old-copy"));
        out.done(node + " counts again. Now follow `troupe status`");
        return ExitCode.OK;
      }
      client.send(Request.post("/nodes/" + Request.encoded(node) + "/admit"));
      busyNanos = System.nanoTime();
      Polling.follow(client, out, () -> look(client.status(), out));
    }
    return ExitCode.OK;
  }

  private Optional<String> look(StatusView status, Printer out) {
    Optional<StatusView.Node> row = status.node(node).filter(StatusView.Node::isReachable);
    int holds = row.map(StatusView.Node::holds).orElse(0);
    if (row.isPresent() && status.moving() > 0) {
      busyNanos = System.nanoTime();
    }
    if (System.nanoTime() - busyNanos < QUIET.toNanos()) {
      return Optional.of(
          "%s holds %d shards; %d are moving".formatted(node, holds, status.moving()));
    }
    out.done(
        holds == 0
            ? node + " takes its share of the shards when it runs"
            : "%s holds %d shards, and none is moving".formatted(node, holds));
    return Optional.empty();
  }
}
