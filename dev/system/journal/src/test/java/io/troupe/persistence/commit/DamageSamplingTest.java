package io.troupe.persistence.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.store.EventStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Any file of a closed journal is altered, cut, blanked, deleted, or replaced by another, at places
 * drawn from the seed ({@code -Dseed}): either every event is there, or the file is named.
 */
@Tag("ci")
class DamageSamplingTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final String SAMPLE = "the-sample";
  private static final String OLDER = "an-older-one";
  private static final String FOREIGN = "a-foreign-one";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final ActorSystem serializers = Serializers.SYSTEM;
  private final Random random = new Random(SEED);
  private final Ledger ledger = new Ledger();

  private enum Kind {
    FLIP {
      @Override
      void damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        Files.write(file, bytes);
      }
    },
    /** Tables have there what leads to all else in them. */
    FLIP_NEAR_END {
      @Override
      void damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int back = 1 + random.nextInt(Math.min(bytes.length, 512));
        bytes[bytes.length - back] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        Files.write(file, bytes);
      }
    },
    BLANK {
      @Override
      void damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int from = random.nextInt(bytes.length) & ~511;
        Arrays.fill(bytes, from, Math.min(bytes.length, from + 512), (byte) 0);
        Files.write(file, bytes);
      }
    },
    CUT {
      @Override
      void damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, random.nextInt(bytes.length)));
      }
    },
    DELETE {
      @Override
      void damage(Path file, Random random) throws IOException {
        Files.delete(file);
      }
    },
    EXCHANGE {
      @Override
      void damage(Path file, Random random) throws IOException {
        List<Path> others = filesIn(file.resolveSibling("."));
        Path other = file.resolveSibling(others.get(random.nextInt(others.size())));
        byte[] bytes = Files.readAllBytes(file);
        Files.copy(other, file, StandardCopyOption.REPLACE_EXISTING);
        Files.write(other, bytes);
      }
    },
    REPLACE_BY_OLDER {
      @Override
      void damage(Path file, Random random) throws IOException {
        replace(file, OLDER);
      }
    },
    REPLACE_BY_FOREIGN {
      @Override
      void damage(Path file, Random random) throws IOException {
        replace(file, FOREIGN);
      }
    };

    /** Takes the file of the same name from another journal; if it has none, nothing is done. */
    private static void replace(Path file, String by) throws IOException {
      Path other = Path.of(file.toString().replace(SAMPLE, by));
      if (Files.exists(other)) {
        Files.copy(other, file, StandardCopyOption.REPLACE_EXISTING);
      }
    }

    /** Returns whether the error can name the file, and not only the journal. */
    boolean isNamed() {
      return compareTo(EXCHANGE) < 0;
    }

    abstract void damage(Path file, Random random) throws IOException;
  }

  @ParameterizedTest(name = "native engine: {0}")
  @ValueSource(booleans = {true, false})
  void damage_of_any_file_loses_nothing_in_silence(boolean useNative) throws Exception {
    Map<String, Integer> reported = sample(useNative, 20);

    assertThat(reported).as("seed %d", SEED).isNotEmpty();
  }

  @Tag("soak")
  @ParameterizedTest(name = "native engine: {0}")
  @ValueSource(booleans = {true, false})
  void thousands_of_damages(boolean useNative) throws Exception {
    int samples = Integer.getInteger("tests.damages", 2_000);
    System.out.printf(
        "native engine: %s, %d damages, reported: %s, seed %d%n",
        useNative, samples, sample(useNative, samples), SEED);
  }

  /** Returns how many damages were reported, by the kind of file. */
  private Map<String, Integer> sample(boolean useNative, int samples) throws Exception {
    Path template = directory.resolve("template");
    new Workload(serializers, template, useNative, SEED, 1, 250, ledger::note).run();
    copy(template, directory.resolve(OLDER));
    new Workload(serializers, template, useNative, SEED + 1, 1, 250, ledger::note).run();
    new Workload(serializers, directory.resolve(FOREIGN), useNative, SEED, 2, 250, line -> {})
        .run();
    List<Path> files = filesIn(template);
    Map<String, Integer> reported = new TreeMap<>();
    for (int i = 0; i < samples; i++) {
      Path file = files.get(random.nextInt(files.size()));
      Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
      Path copy = directory.resolve(SAMPLE);
      copy(template, copy);
      kind.damage(copy.resolve(file), random);
      String as = "seed " + SEED + ", sample " + i + ", " + kind + " of " + file;
      if (isReported(copy, kind.isNamed() ? file : Path.of(""), useNative, as)) {
        reported.merge(kindOf(file), 1, Integer::sum);
      }
      delete(copy);
    }
    return reported;
  }

  private boolean isReported(Path journal, Path file, boolean useNative, String as)
      throws Exception {
    try {
      EventStore store = EventStore.open(Workload.settings(journal, useNative));
      try {
        ledger.assertKept(store, as);
        return false;
      } finally {
        store.close();
      }
    } catch (JournalException.Damaged | JournalException.Unavailable | IOException e) {
      // What the last entries of a manifest named is what is missed when they are damaged.
      boolean isManifest = file.getFileName().toString().startsWith("MANIFEST");
      // Nothing but its place among the others tells of a newest log that is gone.
      boolean isGone = file.toString().endsWith(".log") && !journal.resolve(file).toFile().exists();
      String named = isManifest ? "db" : isGone ? "log" : file.getFileName().toString();
      assertThat(e).as(as).hasMessageContaining(journal.toString()).hasMessageContaining(named);
      return true;
    }
  }

  private static String kindOf(Path file) {
    return file.getFileName().toString().replaceFirst("^[0-9]+\\.", "").replaceFirst("-.*", "");
  }

  private static List<Path> filesIn(Path journal) throws IOException {
    try (Stream<Path> all = Files.walk(journal)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> file.toFile().length() > 0)
          .map(journal::relativize)
          .filter(file -> !file.toString().equalsIgnoreCase("lock"))
          .sorted()
          .toList();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) {
        Path target = to.resolve(from.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target);
        }
      }
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
