package io.troupe.bench.entity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What Linux has counted for some threads of this process.
 *
 * @param waits switches because a thread waited: for work, a lock or the disk
 * @param preemptions switches because another thread got the core
 */
record ThreadUse(long waits, long preemptions, long cpuNanos) {
  static final Path TASKS = Path.of("/proc/self/task");
  private static final ThreadUse NONE = new ThreadUse(0, 0, 0);

  private static final Pattern STATUS =
      Pattern.compile(
          "(?s)Name:\\s*([^\n]*).*\nvoluntary\\S+\\s+(\\d+)\nnonvoluntary\\S+\\s+(\\d+)");

  /** The counts of one thread, and its name. */
  record Named(String name, ThreadUse use) {}

  /** Returns the use since a {@link #read()}, by the threads' names, which Linux cuts short. */
  static Map<String, ThreadUse> since(Map<Path, Named> before) throws IOException {
    Map<String, ThreadUse> byName = new TreeMap<>();
    read()
        .forEach((task, now) -> {
          ThreadUse earlier = before.getOrDefault(task, new Named("", NONE)).use();
          byName.merge(now.name(), now.use().minus(earlier), ThreadUse::plus);
        });
    return byName;
  }

  static Map<Path, Named> read() throws IOException {
    Map<Path, Named> threads = new HashMap<>();
    try (Stream<Path> tasks = Files.list(TASKS)) {
      for (Path task : tasks.toList()) {
        try {
          threads.put(task, read(task));
        } catch (IOException unreadable) {
          if (Files.exists(task)) { // or else the thread has ended
            throw unreadable;
          }
        }
      }
    }
    return threads;
  }

  private static Named read(Path task) throws IOException {
    Matcher status = STATUS.matcher(Files.readString(task.resolve("status")));
    if (!status.find()) {
      throw new IOException(task + "/status has no counts of switches");
    }
    long nanos = Long.parseLong(Files.readString(task.resolve("schedstat")).split(" ", -1)[0]);
    return new Named(
        status.group(1).replaceAll("[-#0-9]+$", ""),
        new ThreadUse(Long.parseLong(status.group(2)), Long.parseLong(status.group(3)), nanos));
  }

  private ThreadUse plus(ThreadUse other) {
    return new ThreadUse(
        waits + other.waits, preemptions + other.preemptions, cpuNanos + other.cpuNanos);
  }

  private ThreadUse minus(ThreadUse other) {
    return plus(new ThreadUse(-other.waits, -other.preemptions, -other.cpuNanos));
  }
}
