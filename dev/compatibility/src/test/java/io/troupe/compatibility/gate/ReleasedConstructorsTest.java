package io.troupe.compatibility.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Build;
import io.troupe.compatibility.data.NeedsBuiltReleases;
import io.troupe.compatibility.data.Release;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Gives each constructor of a released record usual and unusual arguments, such as null and -1, on
 * its release and on this build. What the release took, this build must take.
 */
@NeedsBuiltReleases
class ReleasedConstructorsTest {
  private static final int MAX_DEPTH = 4;

  /** For each type the usual value, and then the unusual ones. */
  private static final Map<Class<?>, List<Object>> VALUES =
      Map.ofEntries(
          Map.entry(boolean.class, List.of(true, false)),
          Map.entry(int.class, List.of(1, 0, -1)),
          Map.entry(long.class, List.of(1L, 0L, -1L)),
          Map.entry(double.class, List.of(1.0, 0.0, -1.0)),
          Map.entry(String.class, List.of("a", "")),
          Map.entry(Duration.class, List.of(Duration.ofSeconds(1), Duration.ZERO)),
          Map.entry(Instant.class, List.of(Instant.EPOCH)),
          Map.entry(Path.class, List.of(Path.of("a"))),
          Map.entry(List.class, List.of(List.of())),
          Map.entry(Set.class, List.of(Set.of())),
          Map.entry(Map.class, List.of(Map.of())),
          Map.entry(Optional.class, List.of(Optional.empty())),
          Map.entry(OptionalInt.class, List.of(OptionalInt.empty())),
          Map.entry(OptionalLong.class, List.of(OptionalLong.empty())));

  /**
   * The refusals that later releases have, and on which their programs may rely. The changelog
   * names them.
   */
  private static final List<Glob> RELEASED_REFUSALS =
      Stream.of(
              "io.troupe.actors.GroupStatus[*: a group needs at least one voter",
              "io.troupe.actors.RegisterSpec[*NullPointerException*",
              "io.troupe.actors.ReplicatedGroup[*NullPointerException*",
              "io.troupe.actors.SynodSpec[*NullPointerException*",
              "io.troupe.protocols.paxos.Synod[null, *NullPointerException*")
          .map(Glob::new)
          .toList();

  @ParameterizedTest
  @FieldSource("io.troupe.compatibility.data.Release#ALL")
  void a_constructor_of_a_record_takes_what_it_took(Release release) throws Exception {
    Listing offered =
        Listing.read(ReleasedInterfaceTest.OFFERED.resolve(release.commit()).resolve("java.txt"));
    List<String> refused = new ArrayList<>();
    int taken = 0;
    try (URLClassLoader released = Build.loaderOf(release)) {
      for (var type : offered.subjects().entrySet()) {
        // The contracts for plugins are test classes, which the jars lack.
        if (type.getValue().contains("is Record") && !type.getKey().contains(".contract.")) {
          for (Constructor<?> old : released.loadClass(type.getKey()).getConstructors()) {
            taken += compare(old, refused);
          }
        }
      }
    }

    if (release.level() < 2) {
      refused.removeIf(line -> RELEASED_REFUSALS.stream().anyMatch(it -> it.matches(line)));
    }
    assertThat(taken).isGreaterThan(100);
    assertThat(refused).isEmpty();
  }

  /** Returns how many lists of arguments the old constructor has taken. */
  private static int compare(Constructor<?> old, List<String> refused) throws Exception {
    Optional<Constructor<?>> today = today(old);
    if (today.isEmpty()) {
      return 0; // for ReleasedInterfaceTest to judge
    }
    List<@Nullable Object[]> before = argumentsFor(old);
    List<@Nullable Object[]> now = argumentsFor(today.get());
    int taken = 0;
    for (int i = 0; i < before.size(); i++) {
      if (refusal(old, before.get(i)).isEmpty()) {
        taken++;
        @Nullable Object[] given = now.get(i);
        refusal(today.get(), given)
            .ifPresent(why -> refused.add(old.getName() + describe(given) + ": " + why));
      }
    }
    return taken;
  }

  private static Optional<Constructor<?>> today(Constructor<?> old) {
    try {
      return Stream.of(Class.forName(old.getName()).getConstructors())
          .filter(it -> parametersOf(it).equals(parametersOf(old)))
          .findAny();
    } catch (ClassNotFoundException gone) {
      return Optional.empty();
    }
  }

  /** A record that was made of such samples may fail to describe itself. */
  private static List<String> describe(@Nullable Object[] arguments) {
    return Stream.of(arguments)
        .map(it -> it instanceof Record ? it.getClass().getSimpleName() : String.valueOf(it))
        .toList();
  }

  private static String parametersOf(Constructor<?> constructor) {
    return Arrays.toString(constructor.getParameterTypes());
  }

  /** Returns the usual arguments, and each list that differs from them in one place. */
  private static List<@Nullable Object[]> argumentsFor(Constructor<?> constructor) {
    Class<?>[] types = constructor.getParameterTypes();
    @Nullable Object[] usual = usual(types, 0);
    List<@Nullable Object[]> lists = new ArrayList<>();
    lists.add(usual);
    for (int i = 0; i < types.length; i++) {
      List<@Nullable Object> others =
          new ArrayList<>(VALUES.getOrDefault(types[i], List.of()).stream().skip(1).toList());
      if (!types[i].isPrimitive()) {
        others.add(null);
      }
      for (Object other : others) {
        @Nullable Object[] changed = usual.clone();
        changed[i] = other;
        lists.add(changed);
      }
    }
    return lists;
  }

  private static @Nullable Object[] usual(Class<?>[] types, int depth) {
    return Stream.of(types).map(type -> usual(type, depth)).toArray();
  }

  private static @Nullable Object usual(Class<?> type, int depth) {
    if (VALUES.containsKey(type)) {
      return VALUES.get(type).get(0);
    } else if (type.isEnum()) {
      return type.getEnumConstants()[0];
    } else if (!type.isRecord() || depth == MAX_DEPTH) {
      return null;
    }
    Class<?>[] parts =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      return type.getConstructor(parts).newInstance(usual(parts, depth + 1));
    } catch (ReflectiveOperationException | IllegalArgumentException noSample) {
      return null;
    }
  }

  private static Optional<Throwable> refusal(Constructor<?> constructor, @Nullable Object[] given)
      throws ReflectiveOperationException {
    try {
      constructor.newInstance(given);
      return Optional.empty();
    } catch (InvocationTargetException refused) {
      return Optional.of(refused.getCause());
    } catch (IllegalArgumentException noSample) {
      return Optional.of(noSample);
    }
  }
}
