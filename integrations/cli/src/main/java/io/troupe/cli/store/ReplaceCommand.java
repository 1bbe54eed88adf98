package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.GroupView;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.Request;
import io.troupe.cli.client.StatusView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe nodes replace NODE}. */
@Command(
    name = "replace",
    mixinStandardHelpOptions = true,
    description = {
      "Rebuild a node that has lost its disk.",
      "",
      "The store rebuilds a single lost disk by itself. The node must run, with its old"
          + " troupe.node-id and an empty data directory. Stop no other node until this is done.",
      "",
      "A replacement loses no write, but needs a majority of each shard. If most disks are lost,"
          + " use `troupe recover`. If all disks are lost, use `troupe backup restore SOURCE`. If"
          + " the disks are whole and entities are wrong, see `troupe help mend`."
    })
public final class ReplaceCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NODE", description = "Its troupe.node-id.")
  private String node = "";

  @Override
  public Integer call() throws CommandFailure {
    NodeClient client = ConnectionOptions.of(spec).client();
    try (Printer out = new Printer(spec)) {
      Request request = Request.post("/nodes/" + Request.encoded(node) + "/replace");
      int groups = Job.start(client, request).await(out).path("groups").size();
      Polling.follow(client, out, () -> look(client, groups, out));
    }
    return ExitCode.OK;
  }

  private Optional<String> look(NodeClient client, int groups, Printer out) throws CommandFailure {
    StatusView status = client.status();
    Optional<StatusView.Node> row = status.node(node);
    if (row.isEmpty() || row.get().isDrained()) {
      throw new CommandFailure(ExitCode.NO, node + " was drained before it was rebuilt");
    } else if (!row.get().isReachable()) {
      return Optional.of(node + " is away: check whether it runs, and the network");
    }
    long learning =
        status.replicas().stream()
            .filter(it -> !it.isSettled() && it.next().contains(node))
            .count();
    long left = Math.max(learning, row.get().notCounting());
    if (left > 0) {
      long total = Math.max(groups, left);
      return Optional.of(Printer.step(node + ": replicas that count again", total - left, total));
    }
    List<GroupView> own =
        client.groups().stream().filter(it -> it.isOwn() && it.voters().contains(node)).toList();
    out.done("%s counts again in its %d groups of the store".formatted(node, groups));
    for (GroupView group : own) {
      out.warning(
          "it is also a member of the group %s: run `troupe group replace %s --node %s`"
              .formatted(group.group(), group.group(), node));
    }
    return Optional.empty();
  }
}
