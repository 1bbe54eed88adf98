package io.troupe.sharding.internal.admin.doctor;

import io.troupe.actors.spi.FileSystemType;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryManagerMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The facts of a node's process and machine that the doctor judges.
 *
 * @param fileSystem the type of the data directory's; empty if it cannot be found
 * @param limits the text of Linux's {@code /proc/self/limits}
 * @param collectors the JVM's names for its garbage collectors; none if it does not tell them
 * @param rocksdbBytes the most that RocksDB takes beside the heap
 * @param memoryLimitBytes empty if the process has no known limit
 * @param cores those that the JVM counts
 * @param coresOfHost empty unless the node is known to run in a container
 */
public record Machine(
    Optional<String> fileSystem,
    Optional<String> limits,
    long storedBytes,
    List<String> collectors,
    long heapBytes,
    long rocksdbBytes,
    OptionalLong memoryLimitBytes,
    int cores,
    OptionalLong coresOfHost) {

  /** Blocks. */
  public static Machine read(Path dataDirectory, long storedBytes, long rocksdbBytes) {
    boolean isContainer =
        System.getenv("KUBERNETES_SERVICE_HOST") != null
            || FileSystemType.of(Path.of("/"))
                .filter(FileSystemType::isLayerOfContainer)
                .isPresent();
    Optional<String> counters = isContainer ? textOf("/proc/stat") : Optional.empty();
    return new Machine(
        FileSystemType.of(dataDirectory).map(FileSystemType::name),
        textOf("/proc/self/limits"),
        storedBytes,
        collectorsOfJvm(),
        Runtime.getRuntime().maxMemory(),
        rocksdbBytes,
        memoryLimit(textOf("/proc/self/cgroup").orElse(""), Path.of("/sys/fs/cgroup")),
        Runtime.getRuntime().availableProcessors(),
        counters.stream()
            .mapToLong(text -> text.lines().filter(line -> line.matches("cpu\\d.*")).count())
            .findAny());
  }

  /**
   * Returns the lowest limit of the process's control group and of the groups above it. A container
   * may have its own group at the root, so groups that are not there are passed over.
   *
   * @param groups the text of {@code /proc/self/cgroup}, of version 1 or 2
   */
  static OptionalLong memoryLimit(String groups, Path root) {
    List<Path> files = new ArrayList<>();
    for (String line : groups.lines().toList()) {
      String[] fields = line.split(":", 3);
      boolean isOld = List.of(fields[1].split(",", -1)).contains("memory");
      if (isOld || fields[1].isEmpty()) {
        Path group = isOld ? root.resolve("memory") : root;
        for (String name : fields[2].split("/", -1)) {
          group = group.resolve(name);
          files.add(group.resolve(isOld ? "memory.limit_in_bytes" : "memory.max"));
        }
      }
    }
    return files.stream()
        .flatMap(file -> textOf(file.toString()).stream())
        .map(String::strip)
        .filter(limit -> limit.matches("\\d{1,18}")) // no limit is "max", or has 19 digits
        .mapToLong(Long::parseLong)
        .min();
  }

  private static List<String> collectorsOfJvm() {
    return ModuleLayer.boot().findModule("java.management").isEmpty()
        ? List.of()
        : ManagementFactory.getGarbageCollectorMXBeans().stream()
            .map(MemoryManagerMXBean::getName)
            .toList();
  }

  private static Optional<String> textOf(String file) {
    try {
      return Optional.of(Files.readString(Path.of(file)));
    } catch (IOException notLinux) {
      return Optional.empty();
    }
  }
}
