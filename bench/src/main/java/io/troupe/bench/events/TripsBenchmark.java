package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Contest.Entry;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Counts the round trips of a request by its time on a slow network. */
@Command(
    name = "trips",
    description = {
      "The median time of a write and of a read, one at a time, from the entity's node and from",
      "another one, in ms and in round trips."
    })
public final class TripsBenchmark extends ContestBenchmark {
  private static final List<Load> LOADS =
      Stream.of(Load.Kind.values()).filter(Load.Kind::isAlone).map(Load::atFullSpeed).toList();

  private static final List<Load> WARM_UP =
      List.of(Load.atFullSpeed(Load.Kind.EVENTS), Load.atFullSpeed(Load.Kind.FAR_WRITE));

  public TripsBenchmark() {
    super(/* seconds= */ 3, /* warmupSeconds= */ 20, /* rounds= */ 1);
    entities = 100;
    roundTripMillis = 20;
  }

  @Override
  protected void checkOptions() {
    super.checkOptions();
    require(roundTripMillis > 0, "--round-trip", roundTripMillis, "must be above 0");
  }

  @Override
  String measure(Contest contest, List<Contestant> contestants) throws RunFailed, IOException {
    for (Contestant contestant : contestants) {
      require(contestant.deployment().nodes() > 1, "--stores", contestant.option(), "has one node");
    }
    for (Contestant contestant : contestants) {
      contest.start(contestant, WARM_UP, warmupSeconds);
    }
    Table table =
        new Table()
            .text("request")
            .text("contestant")
            .column("median, ms", "%.1f")
            .column("in round trips", "%.1f");
    for (Load load : LOADS) {
      contest
          .compare(contestants.stream().map(it -> new Entry(it, load)).toList(), seconds)
          .forEach((entry, turns) -> {
            double millis = Sample.of(turns, Figure.P50_MILLIS).median();
            table.row(load, entry.contestant().title(), millis, millis / roundTripMillis);
          });
    }
    return table + "\n";
  }
}
