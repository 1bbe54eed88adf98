package io.troupe.bench.events;

import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the peak rates of Troupe and of the database that it replaces. */
@Command(
    name = "events",
    description = {
      "Entities at full speed on three nodes of Troupe, beside Cluster Sharding with",
      "pekko-persistence-jdbc. All sync every event. Needs Debian's package postgresql."
    })
public final class EventsBenchmark extends PhasesBenchmark {
  @Option(names = "--phases", split = ",", description = "What is measured.")
  private List<Phase> phases = List.of(Phase.values());

  public EventsBenchmark() {
    super(/* seconds= */ 4, MAX_WARM_UP_SECONDS, /* rounds= */ 3);
    entities = 1000 * EntityWorkload.ENTITIES_FOR_A_CALLER;
  }

  @Override
  String measure(Contest contest, List<Contestant> contestants) throws RunFailed, IOException {
    for (Contestant contestant : contestants) {
      contest.start(contestant, pastEntities(phases), loads(phases, contestant), warmupSeconds);
    }
    for (Phase phase : EnumSet.copyOf(phases)) {
      contest.compare(phase.entries(contestants), phase.secondsOfTurn(seconds));
    }
    return "";
  }
}
