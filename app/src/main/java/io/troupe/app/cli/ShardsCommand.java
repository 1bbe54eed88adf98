package io.troupe.app.cli;

import io.troupe.app.http.ShardsView;
import io.troupe.app.http.ShardsView.NodeView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Ink;
import io.troupe.cli.console.Launcher;
import io.troupe.cli.console.Screen;
import io.troupe.cli.console.Table;
import io.troupe.cli.console.Table.Cell;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code ./troupe shards}: which nodes hold the shards. */
@Command(
    name = "shards",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "See which node holds how many shards, and empty a node before it leaves.",
      "",
      "A node that is started with a node-id of its own takes its share by itself."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./troupe shards status",
      "  ./troupe shards drain node-3     move its shards to the others; then stop it",
      "  ./troupe shards admit node-3     it takes its share again"
    })
final class ShardsCommand {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--at",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:8081",
      scope = ScopeType.INHERIT,
      description = "The HTTP address of any node that runs. Default: ${DEFAULT-VALUE}.")
  private URI at = URI.create("");

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Show how many shards each node holds and leads, and what is degraded.")
  int status() throws CommandFailure {
    ShardsView shards = api().shards();
    String moving = shards.moving() == 0 ? "" : ", " + shards.moving() + " of them moving";
    out()
        .println(
            new Table(
                    shards.shards() + " shards" + moving + ", as " + at + " knows them",
                    List.of("node", "rack", "weight", "holds", "leads", "state"),
                    shards.nodes().stream().map(ShardsCommand::row).toList())
                .toText(new Ink(Launcher.hasColours())));
    shards.problems().forEach(out()::println);
    return ExitCode.OK;
  }

  private static List<Cell> row(NodeView node) {
    List<String> state = new ArrayList<>();
    if (node.isDrained()) {
      state.add(node.holds() == 0 ? "drained" : "draining");
    }
    if (!node.isReachable()) {
      state.add("away");
    }
    return List.of(
        Cell.text(node.node()),
        Cell.text(node.rack()),
        Cell.number("" + node.weight()),
        Cell.number("" + node.holds()),
        Cell.number("" + node.leads()),
        Cell.text(state.isEmpty() ? "ok" : String.join(", ", state)));
  }

  @Command(
      name = "drain",
      mixinStandardHelpOptions = true,
      description = {
        "Move all shards of a node to others, while they work.",
        "",
        "It takes none again until it is admitted. When it holds none, it can be stopped for good."
      })
  int drain(@Parameters(paramLabel = "NODE") String node) throws CommandFailure {
    api().changeShards("drain", node);
    api().shards().nodes().stream()
        .filter(other -> !other.isReachable() && !other.isDrained())
        .map(
            other ->
                other.node()
                    + " is unreachable: shards that need it wait until it is back or drained")
        .forEach(out()::println);
    int most = Math.max(1, left(node));
    AtomicInteger left = new AtomicInteger(most);
    try (Screen screen = new Screen(out(), Launcher.hasTerminal())) {
      screen.begin(
          () ->
              "%s: shards move to other nodes%s (they keep moving after Ctrl-C)"
                  .formatted(node, Screen.bar(Math.max(0, most - left.get()), most)));
      while (left.get() > 0) {
        LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        left.set(left(node));
      }
      screen.end("done: " + node + " holds no shards, and can be stopped");
    }
    return ExitCode.OK;
  }

  /** Returns how many groups need a node: those of its shards, and the one that places shards. */
  private int left(String node) throws CommandFailure {
    int shards =
        api().shards().nodes().stream()
            .filter(each -> each.node().equals(node))
            .mapToInt(NodeView::holds)
            .sum();
    boolean isInRing =
        api().groups().stream()
            .filter(group -> group.group().equals("ring"))
            .anyMatch(ring -> ring.voters().contains(node));
    return shards + (isInRing ? 1 : 0);
  }

  @Command(
      name = "admit",
      mixinStandardHelpOptions = true,
      description = "Let a node that was drained take its share of the shards again.")
  int admit(@Parameters(paramLabel = "NODE") String node) throws CommandFailure {
    api().changeShards("admit", node);
    out().println(node + " takes its share of the shards when it runs");
    return ExitCode.OK;
  }

  private NodeClient api() {
    return new NodeClient(at);
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
