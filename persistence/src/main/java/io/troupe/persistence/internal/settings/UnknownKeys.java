package io.troupe.persistence.internal.settings;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares a section with the tree of its known keys. In that tree, the key {@code *} stands for
 * any name, and a key that is no section accepts anything below it.
 */
final class UnknownKeys {
  private static final String ANY_NAME = "*";

  private UnknownKeys() {}

  /** Returns the error message for the first key that is unknown, or is a section with a value. */
  static Optional<String> find(String path, ConfigObject found, ConfigObject known) {
    return new TreeMap<>(found)
        .entrySet().stream()
            .flatMap(entry -> check(path, entry.getKey(), entry.getValue(), known).stream())
            .findFirst();
  }

  private static Optional<String> check(
      String path, String key, ConfigValue value, ConfigObject known) {
    String whole = path + "." + key;
    String where = " (" + value.origin().description() + ")";
    ConfigValue expected = known.get(known.containsKey(key) ? key : ANY_NAME);
    if (expected instanceof ConfigObject knownBelow) {
      return value instanceof ConfigObject section
          ? find(whole, section, knownBelow)
          : Optional.of(
              whole + " is a section, not a value" + where + "; write " + whole + " { ... }");
    }
    boolean isOfPekko = known.containsKey("class") && PluginSections.isKeyOfPekko(key);
    return expected != null || isOfPekko || setsNothing(value)
        ? Optional.empty()
        : Optional.of("unknown key " + whole + where + "; " + advice(path, key, known.keySet()));
  }

  private static boolean setsNothing(ConfigValue value) {
    return value.valueType() == ConfigValueType.NULL
        || (value instanceof ConfigObject section && section.toConfig().isEmpty());
  }

  private static String advice(String path, String key, Set<String> known) {
    Set<String> sorted = new TreeSet<>(known);
    return sorted.stream()
        .min(Comparator.comparingInt(candidate -> distance(candidate, key)))
        .filter(candidate -> distance(candidate, key) <= Math.max(2, key.length() / 3))
        .map(candidate -> "did you mean " + path + "." + candidate + "?")
        .orElse("known keys there: " + String.join(", ", sorted));
  }

  /** Levenshtein distance. */
  private static int distance(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int substitution = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(substitution, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
