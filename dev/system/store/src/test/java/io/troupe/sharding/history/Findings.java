package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.history.Adversary.Trouble;
import io.troupe.testkit.linearizability.Bounds;
import io.troupe.testkit.linearizability.HistoryFormat;
import io.troupe.testkit.linearizability.HistoryPicture;
import io.troupe.testkit.linearizability.LinearizabilityChecker;
import io.troupe.testkit.linearizability.Verdict;
import io.troupe.testkit.linearizability.Verdict.Linearizable;
import io.troupe.testkit.linearizability.Verdict.NotLinearizable;
import io.troupe.testkit.linearizability.models.KeyValueMap;
import io.troupe.testkit.linearizability.models.KeyValueMap.Input;
import io.troupe.testkit.linearizability.models.KeyValueMap.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The notes of all clients of a run and its faults, and the checks and figures made of them. */
record Findings(List<Note> notes, List<Trouble> troubles) {
  /** The wait for an answer that never came. */
  static final long UNANSWERED = Long.MAX_VALUE;

  private static final HistoryFormat<Input<String, String>, Output<String>> FORMAT =
      new HistoryFormat<>(Input.class, Output.class);
  private static final Bounds BOUNDS = new Bounds(Duration.ofMinutes(10), 2_000_000);

  /**
   * Asserts that the clients' history is linearizable, and that no value has two versions.
   *
   * @param directory gets history.txt, and history.html if there is a contradiction
   */
  void assertLinearizable(Path directory) throws IOException {
    var history = FORMAT.read(notes.stream().map(Note::line).toList());
    Files.write(directory.resolve("history.txt"), FORMAT.write(history));
    Verdict<Input<String, String>, Output<String>> verdict =
        LinearizabilityChecker.check(new KeyValueMap<>(), history, BOUNDS);
    if (verdict instanceof NotLinearizable<Input<String, String>, Output<String>> found) {
      Files.writeString(
          directory.resolve("history.html"), HistoryPicture.html(found.contradiction()));
    }
    System.out.println(this + "; history " + verdict);
    assertThat(verdict).isInstanceOf(Linearizable.class);
    assertThat(valuesWithTwoVersions()).isEmpty();
  }

  /** Returns how many answers came from entities on each node, which led their shards then. */
  Map<String, Long> answersByNode() {
    return notes.stream()
        .filter(note -> !note.isInvocation())
        .collect(Collectors.groupingBy(Note::answeredBy, TreeMap::new, Collectors.counting()));
  }

  /**
   * Returns values that were seen with two versions: a write was applied twice, or one before it
   * has gone.
   */
  List<String> valuesWithTwoVersions() {
    Map<String, Long> versions = new HashMap<>();
    return notes.stream()
        .filter(note -> !note.isInvocation() && note.version() > 0)
        .filter(note -> versions.merge(note.value(), note.version(), (a, b) -> a) != note.version())
        .map(note -> note.value() + ": " + versions.get(note.value()) + ", " + note.version())
        .distinct()
        .toList();
  }

  /** Returns versions that were seen with two values: a write was lost, also if nobody read it. */
  List<String> versionsWithTwoValues() {
    Map<Long, String> entityOfProcess = new HashMap<>();
    Map<String, String> values = new HashMap<>();
    List<String> found = new ArrayList<>();
    for (Note note : notes) {
      if (note.isInvocation()) {
        entityOfProcess.put(note.process(), note.entity());
      } else {
        String version = entityOfProcess.get(note.process()) + " " + note.version();
        String first = values.computeIfAbsent(version, unseen -> note.value());
        if (!first.equals(note.value())) {
          found.add(version + ": " + first + ", " + note.value());
        }
      }
    }
    return found;
  }

  /**
   * Returns the entities with more versions than their acknowledged and their unanswered writes can
   * explain: a write was applied twice, also if nobody has read it in between.
   */
  List<String> entitiesWithTooManyVersions() {
    Map<Long, String> entityOfProcess = new HashMap<>();
    Map<String, Long> writes = new HashMap<>();
    Map<String, Long> versions = new TreeMap<>();
    for (Note note : notes) {
      if (note.isInvocation()) {
        String[] words = note.event().split(" ", -1);
        entityOfProcess.put(note.process(), words[2]);
        writes.merge(words[2], words[1].equals("get") ? 0L : 1L, Long::sum);
      } else {
        String entity = entityOfProcess.get(note.process());
        versions.merge(entity, note.version(), Math::max);
        writes.merge(entity, note.isRead() || note.isWrite() ? 0L : -1L, Long::sum);
      }
    }
    return versions.keySet().stream()
        .filter(entity -> versions.get(entity) > writes.get(entity))
        .map(entity -> entity + ": " + versions.get(entity) + " after " + writes.get(entity))
        .toList();
  }

  /**
   * Returns how long clients waited for each answer, in milliseconds, or {@link #UNANSWERED}.
   *
   * @param clients the nodes whose clients count
   * @param fromNanos what was asked before does not count
   * @param toNanos nor what was asked then or later
   */
  List<Long> waitsMillis(Collection<String> clients, long fromNanos, long toNanos) {
    Map<Long, Long> askedNanos = new HashMap<>();
    List<Long> waits = new ArrayList<>();
    for (Note note : notes) {
      if (!note.isInvocation()) {
        Long asked = askedNanos.remove(note.process());
        if (asked != null) {
          waits.add(TimeUnit.NANOSECONDS.toMillis(note.atNanos() - asked));
        }
      } else if (note.atNanos() - fromNanos >= 0
          && note.atNanos() - toNanos < 0
          && clients.contains(note.client())) {
        askedNanos.put(note.process(), note.atNanos());
      }
    }
    askedNanos.keySet().forEach(process -> waits.add(UNANSWERED));
    return waits;
  }

  private long count(Predicate<Note> which) {
    return notes.stream().filter(which).count();
  }

  @Override
  public String toString() {
    Map<String, Long> faults =
        troubles.stream()
            .map(each -> each.fault().kind() + " " + each.fault().victims().size())
            .collect(
                Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
    long asked = count(Note::isInvocation);
    long answered = notes.size() - asked;
    String operations =
        "%,d operations answered, %,d of them writes, %,d unknown; answered by %s"
            .formatted(answered, count(Note::isWrite), asked - answered, answersByNode());
    return troubles.isEmpty()
        ? operations
        : "faults (by victims) %s; %s".formatted(faults, operations);
  }
}
