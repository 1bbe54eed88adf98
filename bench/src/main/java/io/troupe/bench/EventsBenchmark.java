package io.troupe.bench;

import io.troupe.bench.entity.StoredEvents;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures how fast entities store events, beside those that have a database. */
@Command(
    name = "events",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "Event-sourced entities, each of which stores one event after the other: Troupe's on three"
          + " nodes,",
      "which keep every event on all of them, beside those of one node with pekko-persistence-jdbc"
          + " and",
      "a PostgreSQL server that is not replicated. Both sync every event. Needs Debian's package"
          + " postgresql.",
      "The store \"nothing\" is one node that forgets all events: the price of the entities alone.",
      "\"postgresql-3\" and \"nothing-3\" are three nodes of Cluster Sharding instead of one."
    })
final class EventsBenchmark implements Callable<Integer> {
  @Option(names = "--stores", split = ",", description = "Who takes part.")
  private List<String> stores = List.of(StoredEvents.POSTGRESQL, StoredEvents.TROUPE);

  @Option(names = "--entities", split = ",", description = "How many.")
  private List<Integer> entities = List.of(1, 1000);

  @Mixin private Session session = new Session(10, 40, 3);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<String> known = StoredEvents.names();
    if (!known.containsAll(stores)) {
      throw Session.wrong(spec, "--stores", stores, "must be some of " + known);
    } else if (entities.stream().anyMatch(count -> count < 1)) {
      throw Session.wrong(spec, "--entities", entities, "must be at least 1");
    }
    return session.run(
        spec,
        new Session.Plan<>(
            "All nodes in one JVM over loopback. Every entity had all events at the end that it"
                + " was told of. The database's CPU time is that of others.",
            entities.stream().map(EventsCell::new).toList(),
            stores,
            turn ->
                List.of(
                    "events-cell",
                    "--store=" + turn.name(),
                    "--entities=" + turn.cell().entities()),
            results ->
                results.table(
                    cell -> true,
                    EventsCell.COLUMNS,
                    List.of(
                        Figure.RATE,
                        Figure.P50_MILLIS,
                        Figure.P99_MILLIS,
                        Figure.CPU_MICROS,
                        Figure.COMPILING_PERCENT,
                        Figure.OTHERS_PERCENT,
                        Figure.VERIFIED),
                    List.of(new Results.Ratio(Figure.RATE, StoredEvents.POSTGRESQL)))));
  }
}
