package io.troupe.persistence.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.store.EventStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Parts of a journal are missing, older than the others, or those of another journal. Then either
 * every event is there, and none that was deleted, or the journal is refused, also at the next
 * start. With its own parts it opens again.
 */
@Tag("ci")
class MixedPartsTest {
  private static final List<String> DATA = List.of("high-water", "log", "db");

  private enum Origin {
    KEPT,
    MISSING,
    OLDER,
    FOREIGN
  }

  @TempDir Path directory;

  private final ActorSystem serializers = Serializers.SYSTEM;
  private final Ledger ledger = new Ledger();

  private Path of(Origin origin) {
    return directory.resolve(origin.name());
  }

  /** The older journal has the same tables as the whole one if little is written in between. */
  private void make(boolean useNative, int writesSince) throws IOException {
    Path journal = of(Origin.KEPT);
    new Workload(serializers, journal, useNative, 7, 2, 200, ledger::note).run();
    copy(journal, of(Origin.OLDER));
    new Workload(serializers, journal, useNative, 8, 1, writesSince, ledger::note).run();
    new Workload(serializers, of(Origin.FOREIGN), useNative, 9, 3, 200, line -> {}).run();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target);
        }
      }
    }
  }

  private void replace(Path journal, String part, Origin by) throws IOException {
    Directories.deleteAll(journal.resolve(part));
    if (by != Origin.MISSING) {
      copy(of(by).resolve(part), journal.resolve(part));
    }
  }

  private boolean opens(Path journal, boolean useNative, String as) throws Exception {
    try {
      EventStore store = EventStore.open(Workload.settings(journal, useNative));
      try {
        ledger.assertKept(store, as);
        return true;
      } finally {
        store.close();
      }
    } catch (JournalException.Damaged | IOException e) {
      assertThat(e).as(as).hasMessageContaining(journal.toString());
      return false;
    }
  }

  private void damage(boolean useNative, Map<String, Origin> origins) throws Exception {
    Path journal = directory.resolve("mixed");
    copy(of(Origin.KEPT), journal);
    for (Map.Entry<String, Origin> each : origins.entrySet()) {
      replace(journal, each.getKey(), each.getValue());
    }
    if (!opens(journal, useNative, origins.toString())) {
      assertThat(opens(journal, useNative, "again: " + origins)).as("again: %s", origins).isFalse();
      for (String part : origins.keySet()) {
        replace(journal, part, Origin.KEPT);
      }
      assertThat(opens(journal, useNative, "mended: " + origins))
          .as("mended: %s", origins)
          .isTrue();
    }
    Directories.deleteAll(journal);
  }

  /** Returns all ways in which some parts are replaced. */
  private static List<Map<String, Origin>> mixtures() {
    List<Map<String, Origin>> mixtures = new ArrayList<>(List.of(Map.of()));
    for (String part : List.of("store", "high-water", "log", "db")) {
      for (Map<String, Origin> others : List.copyOf(mixtures)) {
        for (Origin origin : List.of(Origin.MISSING, Origin.OLDER, Origin.FOREIGN)) {
          Map<String, Origin> mixture = new TreeMap<>(others);
          mixture.put(part, origin);
          mixtures.add(mixture);
        }
      }
    }
    mixtures.removeIf(MixedPartsTest::isWhole);
    return mixtures;
  }

  /** What is whole, but old or of another journal, cannot be told from the right one. */
  private static boolean isWhole(Map<String, Origin> origins) {
    return !origins.containsValue(Origin.MISSING)
        && DATA.stream().map(part -> origins.getOrDefault(part, Origin.KEPT)).distinct().count()
            == 1;
  }

  @ParameterizedTest(name = "native engine: {0}")
  @ValueSource(booleans = {true, false})
  void parts_that_are_missing_older_or_foreign_lose_nothing_in_silence(boolean useNative)
      throws Exception {
    make(useNative, 3);

    for (Map<String, Origin> mixture : mixtures()) {
      if (mixture.containsKey("high-water") && Set.copyOf(mixture.values()).size() == 1) {
        damage(useNative, mixture);
      }
    }
  }

  @Tag("soak")
  @ParameterizedTest(name = "native engine: {0}")
  @ValueSource(booleans = {true, false})
  void every_mixture_of_parts(boolean useNative) throws Exception {
    make(useNative, 200);

    for (Map<String, Origin> mixture : mixtures()) {
      damage(useNative, mixture);
    }
  }
}
