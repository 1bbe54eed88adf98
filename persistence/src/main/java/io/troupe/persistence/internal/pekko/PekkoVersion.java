package io.troupe.persistence.internal.pekko;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.Version;

/** The versions of Pekko that Troupe runs on. */
public final class PekkoVersion {
  private static final String OLDEST = "1.1.3";

  private static final String OLDEST_WITH_QUERIES = "1.2.0";

  /** Troupe is compiled with this version. The build checks that it links with all named here. */
  private static final String BUILD = "1.7.0";

  private static final String NEWEST = "2.1.0";

  /** Pekko keeps binary compatibility only within a major version. */
  private static final String INCOMPATIBLE = "3.0.0";

  static final String FIX = "use Pekko " + OLDEST + " to " + NEWEST;

  private PekkoVersion() {}

  /** Returns why the version on the class path is refused; empty if it is not. */
  public static Optional<String> refusal() {
    return compareWith(OLDEST) < 0 || compareWith(INCOMPATIBLE) >= 0
        ? Optional.of(
            "Troupe does not run on Pekko "
                + Version.current()
                + ": "
                + FIX
                + ". Import pekko-bom, so that all of Pekko's artifacts have that version")
        : Optional.empty();
  }

  /**
   * Throws on a Pekko that lacks an interface of Troupe's read journals. Call it before such a
   * class is loaded, as Pekko ends the JVM for a {@link LinkageError}. The caller's class must not
   * convert a read journal to another of Troupe's types: the JVM's verifier would load both.
   */
  public static void requireQueries() {
    if (compareWith(OLDEST_WITH_QUERIES) < 0) {
      throw new UnsupportedOperationException(
          "Troupe refuses queries of events on Pekko %s: use Pekko %s to %s"
              .formatted(Version.current(), OLDEST_WITH_QUERIES, NEWEST));
    }
  }

  static boolean isNewerThanTheBuild() {
    return compareWith(BUILD) > 0;
  }

  private static int compareWith(String other) {
    return Arrays.compare(numbersOf(Version.current()), numbersOf(other));
  }

  /** A milestone or a snapshot counts as its release. */
  private static int[] numbersOf(String version) {
    return Pattern.compile("\\d{1,9}")
        .matcher(version)
        .results()
        .limit(3)
        .mapToInt(it -> Integer.parseInt(it.group()))
        .toArray();
  }
}
