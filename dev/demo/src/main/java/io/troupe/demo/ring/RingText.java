package io.troupe.demo.ring;

import io.troupe.cli.console.Ink;
import io.troupe.protocols.ring.ShardPlan;
import java.util.stream.Collectors;

/** Writes a {@link RingReport} for a terminal. */
public final class RingText {
  private RingText() {}

  public static String of(RingReport report, Ink ink) {
    RingQuestion question = report.question();
    StringBuilder text = new StringBuilder();
    text.append(
        "%,d nodes; %,d virtual nodes for each unit of weight; %,d shards x %d replicas%n"
            .formatted(
                question.before().size(),
                question.virtualNodes(),
                question.keySpace().shards(),
                question.replicas()));
    text.append(findings(report.placements().first(), ink));
    if (question.hasChange()) {
      text.append(ink.bold(question.change())).append('\n').append(findings(report.plan(), ink));
    }
    RingTables.of(report).forEach(table -> text.append(table.toText(ink)));
    if (question.keys().isEmpty()) {
      text.append("\nWhere a key lives: add --key KEY.\n");
    }
    if (question.hasChange()) {
      text.append(
          """

          The plan of the table copies %,d of %,d replicas and moves %,d preferred leaders.
          No table that gives each node as many replicas could copy less than %,d.
          """
              .formatted(
                  report.plan().copies(),
                  report.replicasInAll(),
                  report.leadersMoved(),
                  report.leastCopies()));
    }
    return text.toString();
  }

  private static String findings(ShardPlan plan, Ink ink) {
    return plan.report().findings().stream()
        .map(finding -> ink.warm("  ! " + finding) + "\n")
        .collect(Collectors.joining());
  }
}
