package io.troupe.cli.store;

import io.troupe.cli.client.NodeAddress;
import io.troupe.cli.client.StatusView;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Table;
import io.troupe.cli.console.Table.Cell;
import java.util.ArrayList;
import java.util.List;

/** Prints the nodes of a store, and its problems. */
final class StatusTable {
  private StatusTable() {}

  static void print(StatusView status, NodeAddress from, Printer out) {
    String moving = status.moving() == 0 ? "" : ", " + status.moving() + " of them moving";
    out.table(
        new Table(
            status.shards() + " shards" + moving + ", as " + from + " knows them",
            List.of("node", "rack", "weight", "holds", "leads", "state"),
            status.nodes().stream().map(StatusTable::row).toList()));
    status.findings().forEach(finding -> print(finding, out));
    status.recentProblems().forEach(out::warning);
    if (status.problems().isEmpty()) {
      out.line(status.recentProblems().isEmpty() ? "no problems" : "no problems now");
    }
  }

  private static void print(StatusView.Finding finding, Printer out) {
    out.warning("%s (%s): %s".formatted(finding.code(), finding.severity(), finding.summary()));
    if (!finding.remedy().isEmpty()) {
      out.line("    to do: " + finding.remedy());
    }
    out.line("    steps: " + finding.manual());
  }

  private static List<Cell> row(StatusView.Node node) {
    List<String> state = new ArrayList<>();
    if (node.isDrained()) {
      state.add(node.holds() == 0 ? "drained" : "draining");
    }
    if (!node.isReachable()) {
      state.add("away");
    } else {
      if (!node.state().equals("ready")) {
        state.add(node.state().replace('_', ' '));
      }
      if (node.notCounting() > 0) {
        state.add(node.notCounting() + " replicas do not count");
      }
    }
    return List.of(
        Cell.text(node.name()),
        Cell.text(node.rack()),
        Cell.number("" + node.weight()),
        Cell.number("" + node.holds()),
        Cell.number("" + node.leads()),
        Cell.text(state.isEmpty() ? "ok" : String.join(", ", state)));
  }
}
