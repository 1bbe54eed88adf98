package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.client.StatusView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe replicas [N]}. */
@Command(
    name = "replicas",
    mixinStandardHelpOptions = true,
    description = {
      "Show or change how many replicas each shard has.",
      "",
      "The store serves during a change. A rise needs N running nodes with room on their disks. A"
          + " lowering needs all nodes, and a confirmation if N is 1 or 2."
    })
public final class ReplicasCommand implements Callable<Integer> {
  private static final int SURVIVES_ONE = 3;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Parameters(
      paramLabel = "N",
      arity = "0..1",
      description = "From 1 to 7. Three survive the loss of one node, and five the loss of two.")
  private @Nullable Integer replicas;

  @Override
  public Integer call() throws CommandFailure {
    NodeClient client = connection.client();
    try (Printer out = new Printer(spec)) {
      if (replicas == null) {
        show(client.status(), out);
      } else {
        change(client, replicas, out);
      }
    }
    return ExitCode.OK;
  }

  private static void show(StatusView status, Printer out) {
    int wanted = status.replicasPerShard();
    long done = status.table().stream().filter(shard -> shard.nodes().size() == wanted).count();
    out.line(
        "each shard shall have %s; %d of %d shards do"
            .formatted(counted(wanted), done, status.shards()));
  }

  private void change(NodeClient client, int wanted, Printer out) throws CommandFailure {
    if (wanted < 1) {
      throw CommandFailure.usage("a shard needs at least one replica, not " + wanted);
    } else if (wanted < SURVIVES_ONE && wanted < client.status().replicasPerShard()) {
      confirmation.require(
          wanted == 1
              ? "With one replica, the loss of any disk loses data."
              : "With two replicas, shards stop when any node does.");
    }
    Request request = Request.post("/replicas", Map.of("replicas", wanted));
    int reached = Job.start(client, request).await(out).path("replicas").asInt();
    if (reached < wanted) {
      out.warning("the store has too few nodes for " + counted(wanted) + ": start more");
    } else if (wanted % 2 == 0) {
      out.warning(counted(wanted) + " survive no more failures than " + (wanted - 1));
    }
    out.done("each shard has " + counted(reached));
  }

  private static String counted(int number) {
    return number + (number == 1 ? " replica" : " replicas");
  }
}
