package io.troupe.sharding.internal.admin.doctor;

import io.troupe.actors.spi.FileSystemType;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryManagerMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The facts of a node's process and machine that the doctor judges.
 *
 * @param fileSystem the type of the data directory's; empty if it cannot be found
 * @param limits the text of Linux's {@code /proc/self/limits}
 * @param collectors the JVM's names for its garbage collectors; none if it does not tell them
 * @param cores those that the JVM counts
 * @param coresOfHost empty unless the node is known to run in a container
 */
public record Machine(
    Optional<String> fileSystem,
    Optional<String> limits,
    long storedBytes,
    List<String> collectors,
    long heapBytes,
    int cores,
    OptionalLong coresOfHost) {

  /** Blocks. */
  public static Machine read(Path dataDirectory, long storedBytes) {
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
        Runtime.getRuntime().availableProcessors(),
        counters.stream()
            .mapToLong(text -> text.lines().filter(line -> line.matches("cpu\\d.*")).count())
            .findAny());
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
