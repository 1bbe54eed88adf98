package io.troupe.demo.ring;

import io.troupe.cli.console.Table;
import io.troupe.cli.console.Table.Cell;
import io.troupe.cli.console.Table.Word;
import io.troupe.demo.ring.RingReport.KeyRow;
import io.troupe.demo.ring.RingReport.NodeRow;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The tables of a {@link RingReport}. */
final class RingTables {
  private static final double EVEN = 1.1;

  private final RingReport report;
  private final NodeNumbers numbers;

  private RingTables(RingReport report) {
    this.report = report;
    this.numbers = NodeNumbers.of(report.question());
  }

  static List<Table> of(RingReport report) {
    RingTables tables = new RingTables(report);
    boolean hasChange = report.question().hasChange();
    List<Table> all = new ArrayList<>();
    all.add(tables.nodes(hasChange ? "Nodes before" : "Nodes", report.before()));
    if (hasChange) {
      all.add(tables.nodes("Nodes after", report.after()));
    }
    all.add(tables.balance());
    if (hasChange) {
      all.add(tables.moved());
    }
    if (!report.keys().isEmpty()) {
      all.add(tables.keys());
    }
    return all;
  }

  private Table nodes(String title, List<NodeRow> nodes) {
    return new Table(
        title,
        List.of("node", "rack", "weight", "due by weight", "of the ring", "replicas", "leads"),
        nodes.stream()
            .map(row ->
                List.of(
                    new Cell(words(List.of(row.member().node())), false, ""),
                    Cell.text(row.member().rack().value()),
                    Cell.number("" + row.member().weight()),
                    Cell.number(percent(row.due())),
                    Cell.number(percent(row.ring())),
                    Cell.number("%,d".formatted(row.replicas())),
                    Cell.number("%,d".formatted(row.leads()))))
            .toList());
  }

  private Table balance() {
    return new Table(
        "Balance: the fullest node, in relation to its share",
        List.of("", "first for keys", "replicas"),
        report.balance().entrySet().stream()
            .map(way ->
                List.of(
                    Cell.text(way.getKey().title()),
                    factor(way.getValue().first()),
                    factor(way.getValue().copies())))
            .toList());
  }

  private static Cell factor(double factor) {
    return Cell.number(times(factor), factor <= EVEN);
  }

  private Table moved() {
    List<List<Cell>> rows = new ArrayList<>();
    report
        .moved()
        .forEach((way, parts) -> rows.add(moved(way.title(), parts.first(), parts.copies())));
    rows.add(moved("least possible", report.leastFirst(), report.leastCopiesShare()));
    return new Table(
        "Movement",
        List.of("", "first node of keys changes", "replicas copied", "to the least"),
        rows);
  }

  private List<Cell> moved(String title, double first, double copies) {
    double least = report.leastCopiesShare();
    return List.of(
        Cell.text(title),
        Cell.number(percent(first)),
        Cell.number(percent(copies)),
        Cell.number(least == 0 ? "" : times(copies / least)));
  }

  private Table keys() {
    List<List<Cell>> rows = new ArrayList<>();
    for (KeyRow key : report.keys()) {
      List<Cell> row =
          new ArrayList<>(
              List.of(
                  Cell.text(key.key()),
                  Cell.text("%016x".formatted(key.token())),
                  Cell.number("" + key.shard())));
      for (Way way : Way.values()) {
        List<Word> words = new ArrayList<>(words(key.before(way)));
        if (!key.after(way).equals(key.before(way))) {
          words.add(new Word("\u2192", Word.NO_NODE));
          words.addAll(words(key.after(way)));
        }
        row.add(new Cell(words, false, ""));
      }
      rows.add(row);
    }
    return new Table(
        "Keys, each with its nodes, the preferred one first",
        List.of("key", "token", "shard", "modulo N", "hash ring", "shard table"),
        rows);
  }

  private List<Word> words(List<NodeId> nodes) {
    return nodes.stream().map(node -> new Word(node.value(), numbers.of(node))).toList();
  }

  static String percent(double part) {
    return String.format(Locale.ROOT, "%.1f %%", 100 * part);
  }

  private static String times(double factor) {
    return String.format(Locale.ROOT, "%.2f", factor);
  }
}
