package io.troupe.compatibility.gate;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Records, each with its components. A record pattern names all components in their order, so it
 * stops compiling when the record gains one, even if the old constructor stays.
 */
final class RecordComponents {
  private RecordComponents() {}

  /** Lists those of the named types that are records in this build. */
  static Listing of(Collection<String> types) {
    Map<String, Set<String>> records = new TreeMap<>();
    for (String name : types) {
      today(name)
          .filter(Class::isRecord)
          .ifPresent(type -> records.put(name, Set.of(describe(type))));
    }
    return new Listing(records);
  }

  static String describe(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .map(it -> JavaSignatures.name(it.getGenericType()) + " " + it.getName())
        .collect(joining(", ", "(", ")"));
  }

  /** Returns a line for each released record that has other components in this build. */
  static List<String> breaks(Listing released) {
    return breaks(released, RecordComponents::today);
  }

  static List<String> breaks(Listing released, Function<String, Optional<Class<?>>> today) {
    List<String> breaks = new ArrayList<>();
    for (var subject : released.subjects().entrySet()) {
      String name = subject.getKey();
      String before = String.join("", subject.getValue());
      Optional<String> now =
          today.apply(name).filter(Class::isRecord).map(RecordComponents::describe);
      if (now.isEmpty()) {
        breaks.add(name + " is no record any more");
      } else if (!now.get().equals(before)) {
        breaks.add(
            "%s has the components %s, and was released with %s"
                .formatted(name, now.get(), before));
      }
    }
    return breaks;
  }

  private static Optional<Class<?>> today(String name) {
    try {
      return Optional.of(Class.forName(name, false, RecordComponents.class.getClassLoader()));
    } catch (ClassNotFoundException gone) {
      return Optional.empty();
    }
  }
}
