package io.troupe.sharding.internal.backup.rehearsal;

import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport.Finding;
import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport.Kind;
import io.troupe.sharding.internal.backup.saved.UnreadableObjectException;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Counts failures by their cause, in bounded memory, so that a frequent cause hides no rare one.
 * Not thread-safe.
 */
final class Findings {
  private static final int MAX_OF_KIND = 100;
  private static final int MAX_IDS = 10;
  private static final int MAX_CHARS = 1_000;
  private static final int MAX_CAUSES = 10;

  /** Tells the messages for two events without a handler apart. */
  private static final Pattern CLASS_NAME =
      Pattern.compile("\\b[a-z]\\w*+(\\.[a-z]\\w*+){0,20}\\.[A-Z][\\w$]*");

  private static final Pattern LIBRARY =
      Pattern.compile("(java|jdk|scala|org\\.apache\\.pekko)\\..*");

  private static final Pattern END_OF_FIELD = Pattern.compile("\\[| is | has ");

  private record Key(String type, String cause) {}

  private static final Key OTHERS = new Key("", "");

  private static final class Group {
    private final String cause;
    private final Set<String> ids = new LinkedHashSet<>();
    private long count;

    private Group(String cause) {
      this.cause = cause;
    }
  }

  private final Map<Kind, Map<Key, Group>> kinds = new EnumMap<>(Kind.class);
  private final BiConsumer<Kind, String> allIds;

  /**
   * @param allIds gets the id of each failure
   */
  Findings(BiConsumer<Kind, String> allIds) {
    this.allIds = allIds;
  }

  /** Counts a difference between two states with the others in the same field. */
  void addDifference(Kind kind, String id, String difference) {
    count(kind, id, END_OF_FIELD.split(difference, 2)[0], difference);
  }

  /** Counts a failure with the others that have the same text. */
  void add(Kind kind, String id, String cause) {
    count(kind, id, cause, cause);
  }

  /**
   * Counts a failure with the others that were thrown at the same place, about the same class.
   *
   * @param lead begins the text
   */
  void add(Kind kind, String id, String lead, Throwable failure) {
    Throwable root = failure;
    for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
      root = root.getCause();
    }
    String text = shortened(failure.toString());
    List<String> classes =
        CLASS_NAME.matcher(text).results().map(MatchResult::group).distinct().toList();
    if (failure instanceof UnreadableObjectException unreadable) {
      count(
          kind,
          id,
          lead + unreadable.format() + root.getClass() + classes,
          lead + failure.getMessage());
      return;
    }
    String place =
        Arrays.stream(root.getStackTrace())
            .filter(frame -> !LIBRARY.matcher(frame.getClassName()).matches())
            .findFirst()
            .filter(frame -> !frame.getClassName().startsWith("io.troupe.sharding.internal."))
            .map(frame -> ", at " + frame)
            .orElse("");

    String why = text.contains(root.getClass().getName()) ? "" : ", caused by " + root;
    count(kind, id, lead + place + root.getClass() + classes, lead + text + why + place);
  }

  private void count(Kind kind, String id, String sameness, String cause) {
    allIds.accept(kind, id);
    Map<Key, Group> groups = kinds.computeIfAbsent(kind, it -> new LinkedHashMap<>());
    Key key = new Key(shortened(EntityTypes.of(id)), shortened(sameness));
    Group group =
        groups.size() < MAX_OF_KIND || groups.containsKey(key)
            ? groups.computeIfAbsent(key, it -> new Group(shortened(cause)))
            : groups.computeIfAbsent(
                OTHERS, it -> new Group(shortened("other causes, such as: " + cause)));
    group.count++;
    if (group.ids.size() < MAX_IDS) {
      group.ids.add(shortened(id));
    }
  }

  /** Leaves the middle out, as the place of a failure comes last. */
  private static String shortened(String text) {
    int half = MAX_CHARS / 2;
    return text.length() <= MAX_CHARS
        ? text
        : text.substring(0, half - 3) + "..." + text.substring(text.length() - half);
  }

  List<Finding> all() {
    List<Finding> all = new ArrayList<>();
    kinds.forEach((kind, groups) ->
        groups.forEach((key, it) ->
            all.add(new Finding(kind, key.type(), it.cause, it.count, List.copyOf(it.ids)))));
    all.sort(Comparator.comparing(Finding::kind).thenComparingLong(it -> -it.count()));
    return all;
  }
}
