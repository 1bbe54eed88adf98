package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the notebooks of all JVMs while they are written. */
final class Notebooks {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private record Book(int number, Path path, String client) {}

  private final Path directory;
  private final Map<Path, Book> books = new HashMap<>();
  private final Map<Book, Long> readTo = new HashMap<>();
  private final Map<Long, Long> invokedNanos = new HashMap<>();

  /** By node, when the newest write began that its clients know to be done. */
  private final Map<String, Long> newestWrite = new HashMap<>();

  /** By node, when an entity there was asked that has answered. */
  private final Map<String, Long> newestAnswer = new HashMap<>();

  private final List<Note> notes = new ArrayList<>();

  Notebooks(Path directory) {
    this.directory = directory;
  }

  /**
   * Waits until the clients on every node have written something from now on.
   *
   * @throws io.troupe.testkit.multijvm.TrialFailure if they cannot, or a node has ended by itself
   */
  void awaitWrites(List<JvmProcess> nodes) {
    await(
        "a write by clients on " + nodes.stream().map(JvmProcess::name).toList(),
        nodes,
        newestWrite);
  }

  /** Waits until an entity on every one of these nodes has answered: the node leads a shard. */
  void awaitAnswersOf(List<JvmProcess> nodes) {
    await(
        "an answer from entities on " + nodes.stream().map(JvmProcess::name).toList(),
        nodes,
        newestAnswer);
  }

  private void await(String what, List<JvmProcess> nodes, Map<String, Long> newest) {
    long sinceNanos = System.nanoTime();
    Waiting.until(
        what,
        PATIENCE,
        () -> {
          nodes.forEach(JvmProcess::requireAlive);
          readOn();
          return Optional.of(newest)
              .filter(times ->
                  nodes.stream()
                      .allMatch(node -> times.getOrDefault(node.name(), 0L) > sinceNanos));
        });
  }

  /** Returns everything up to now, in the order of time; of equal times, invocations first. */
  List<Note> all() {
    readOn();
    notes.sort(Comparator.comparingLong(Note::atNanos).thenComparing(note -> !note.isInvocation()));
    return List.copyOf(notes);
  }

  /** Returns what was noted before a time that has passed, while the clients go on. */
  List<Note> upTo(long nanos) {
    return all().stream().filter(note -> note.atNanos() - nanos < 0).toList();
  }

  private void readOn() {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path path : files.sorted().toList()) {
        String name = path.getFileName().toString();
        if (name.endsWith(Notebook.SUFFIX)) {
          readOn(
              books.computeIfAbsent(
                  path,
                  found -> new Book(books.size(), found, name.substring(0, name.indexOf('.')))));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whole lines only: the last one may be under way. */
  private void readOn(Book book) throws IOException {
    long from = readTo.getOrDefault(book, 0L);
    try (RandomAccessFile file = new RandomAccessFile(book.path().toFile(), "r")) {
      byte[] bytes = new byte[(int) (file.length() - from)];
      file.seek(from);
      file.readFully(bytes);
      String text = new String(bytes, UTF_8);
      int end = text.lastIndexOf('\n') + 1;
      text.substring(0, end)
          .lines()
          .forEach(line -> add(Note.parse(book.client(), book.number(), line)));
      readTo.put(book, from + end);
    }
  }

  private void add(Note note) {
    notes.add(note);
    if (note.isInvocation()) {
      invokedNanos.put(note.process(), note.atNanos());
      return;
    }
    long asked = invokedNanos.getOrDefault(note.process(), 0L);
    newestAnswer.merge(note.answeredBy(), asked, Math::max);
    if (note.isWrite()) {
      newestWrite.merge(note.client(), asked, Math::max);
    }
  }
}
