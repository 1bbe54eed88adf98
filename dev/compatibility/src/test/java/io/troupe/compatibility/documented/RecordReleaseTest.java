package io.troupe.compatibility.documented;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the {@link Listing} of this checkout, with {@code -Drecord.release}. It has the subjects
 * and the facts whose names are words of the users' pages or of the examples. The requests are
 * those of the present file, and all their facts are kept.
 */
@EnabledIfSystemProperty(named = "record.release", matches = ".+")
class RecordReleaseTest {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern WORD = Pattern.compile("[\\w-]+");

  /** These kinds of facts have a name that a page must show. All others follow their subject. */
  private static final Pattern NAMED =
      Pattern.compile("(?:method|static|field|flag|code|key) ([\\w-]+)");

  private static final Pattern CONSTRUCTOR = Pattern.compile("new (?:\\w+\\.)*(\\w+)");

  private final Set<String> words = new HashSet<>();
  private final Set<String> constructed = new HashSet<>();

  @Test
  void the_listing_is_written(@TempDir Path directory) throws Exception {
    for (String place : List.of("README.md", "docs", "examples")) {
      readWords(ROOT.resolve(place));
    }
    Listing listing = Listing.today(Listing.read().subjects().keySet(), directory);

    listing.subjects().keySet().removeIf(subject -> !isShown(subject));
    listing
        .subjects()
        .forEach((subject, facts) -> {
          if (!subject.startsWith(Routes.PREFIX)) {
            facts.removeIf(fact -> !isShownFact(fact));
          }
        });

    assertThat(listing.subjects()).containsKey("type io.troupe.actors.Troupe");
    listing.write();
  }

  private void readWords(Path place) throws IOException {
    try (Stream<Path> files = Files.walk(place)) {
      for (Path file : files.filter(RecordReleaseTest::isForUsers).toList()) {
        String text = Files.readString(file);
        WORD.matcher(text).results().map(MatchResult::group).forEach(words::add);
        CONSTRUCTOR.matcher(text).results().forEach(call -> constructed.add(call.group(1)));
      }
    }
  }

  private static boolean isForUsers(Path file) {
    String name = ROOT.relativize(file).toString();
    return name.matches(".*\\.(md|java|scala|conf)") && !name.matches(".*/(internals|target)/.*");
  }

  /** A subject is named by its last word, as in {@code type io.troupe.actors.Outcome$Reason}. */
  private boolean isShown(String subject) {
    return subject.startsWith(Routes.PREFIX)
        || words.contains(subject.replaceFirst(".*[ .$]", ""))
        || subject.equals(ConfigurationKeys.SWITCH_SUBJECT);
  }

  private boolean isShownFact(String fact) {
    var constructor = CONSTRUCTOR.matcher(fact);
    if (constructor.lookingAt()) {
      return constructed.contains(constructor.group(1));
    }
    var named = NAMED.matcher(fact);
    return !named.lookingAt() || words.contains(named.group(1));
  }
}
