package io.troupe.bench.events;

import io.troupe.bench.events.Contest.Entry;
import io.troupe.bench.events.Load.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The comparisons of {@link EventsBenchmark}, in the order in which they are made. */
enum Phase {
  EVENTS,
  MINUTE,
  ANSWERS,
  LOCAL,
  REPLAY;

  private static final int RATE_BESIDE_REPLAY = 200;

  /** Returns the turns of a round. Only Troupe also runs under the lease. */
  List<Entry> entries(List<Contestant> contestants) {
    List<Entry> entries = new ArrayList<>();
    for (Contestant contestant : contestants) {
      for (Kind kind : kinds()) {
        if (!kind.isUnderLease() || contestant.equals(Contestant.TROUPE)) {
          entries.add(
              new Entry(contestant, new Load(kind, this == REPLAY ? RATE_BESIDE_REPLAY : 0)));
        }
      }
    }
    return entries;
  }

  private List<Kind> kinds() {
    return switch (this) {
      case EVENTS -> List.of(Kind.EVENTS);
      case REPLAY -> List.of(Kind.EVENTS, Kind.BESIDE_A_REPLAY);
      case MINUTE -> List.of(Kind.WITHOUT_SNAPSHOTS);
      case ANSWERS -> List.of(Kind.ANSWERS, Kind.ANSWERS_UNDER_LEASE);
      case LOCAL -> List.of(Kind.LOCAL_ANSWERS, Kind.LOCAL_ANSWERS_UNDER_LEASE);
    };
  }

  double secondsOfTurn(double seconds) {
    return this == MINUTE ? TimeUnit.MINUTES.toSeconds(1) : seconds;
  }
}
