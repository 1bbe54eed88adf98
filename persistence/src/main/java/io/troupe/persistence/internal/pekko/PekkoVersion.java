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

  private static final boolean IS_AT_LEAST_2 = compareWith("2.0.0") >= 0;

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
   * Returns why a project of Pekko that has versions of its own does not run on this Pekko: their
   * major versions must be equal. Empty if it does, or if its jar does not tell its version.
   *
   * @param member any class of the project
   */
  public static Optional<String> refusalOf(String project, Class<?> member) {
    int major = numbersOf(Version.current())[0];
    return Optional.ofNullable(member.getPackage().getImplementationVersion())
        .filter(_ -> String.valueOf(member.getPackage().getImplementationTitle()).contains("ekko"))
        .filter(version -> !version.startsWith(major + "."))
        .map(version ->
            "%1$s %2$s does not run on Pekko %3$s: depend on %1$s %4$s.x"
                .formatted(project, version, Version.current(), major));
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

  /** Returns whether this is Pekko 2, where Troupe follows what that version does differently. */
  public static boolean isAtLeast2() {
    return IS_AT_LEAST_2;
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
