package io.troupe.sharding.internal.admin.doctor;

import io.troupe.sharding.internal.base.FindingCode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Judges whether a node's disk, limits and JVM suit production. Pure. */
public final class MachineChecks {

  private static final Pattern ON_NETWORK =
      Pattern.compile("nfs\\d?|autofs|cifs|smb.*|ceph|afs|lustre|gpfs|beegfs");
  private static final Pattern OF_HOST =
      Pattern.compile("9p|virtiofs|vboxsf|prl_fs|vmhgfs|drvfs|fakeowner");
  private static final Pattern FUSE = Pattern.compile("fuse(blk)?([.].*)?");
  private static final Pattern OPEN_FILES =
      Pattern.compile("Max open files +(\\d{1,18}|unlimited)");

  /** For connections, the journal, and the 1,000 tables that LevelDB keeps open. */
  private static final long LEAST_OPEN_FILES = 4_096;

  /** RocksDB keeps each table open. */
  private static final long OPEN_FILES_OF_GIGABYTE = 120;

  /** Up to this heap, the pauses of the serial collector are short, and it saves memory. */
  private static final long SMALL_HEAP_BYTES = 256 << 20;

  private static final int USABLE_CORES = 16;

  /**
   * The least that classes, compiled code, threads, buffers and the journal take beside the heap.
   */
  private static final long JVM_BYTES = 192 << 20;

  private MachineChecks() {}

  public static void run(Machine machine, Results results) {
    checkFileSystem(machine, results);
    checkOpenFiles(machine, results);
    checkMemory(machine, results);
    if (machine.collectors().isEmpty()) {
      results
          .unchecked()
          .add(
              FindingCode.SERIAL_COLLECTOR.of(
                  "the JVM does not tell its garbage collector",
                  "add the module java.management to its runtime"));
    } else if (machine.collectors().contains("MarkSweepCompact")
        && machine.heapBytes() > SMALL_HEAP_BYTES) {
      results
          .findings()
          .add(
              FindingCode.SERIAL_COLLECTOR.of(
                  "the JVM has the serial collector for a heap of %d MiB, whose pauses can cost the node its shards"
                      .formatted(machine.heapBytes() >> 20),
                  "start Java with `-XX:+UseG1GC`"));
    }
    if (machine.cores() > USABLE_CORES && machine.coresOfHost().orElse(0) == machine.cores()) {
      results
          .findings()
          .add(
              FindingCode.TOO_MANY_CORES.of(
                  "the container has no CPU limit, so the JVM sizes its threads for all %d cores of the host"
                      .formatted(machine.cores()),
                  "start Java with `-XX:ActiveProcessorCount=4`, or with the cores that the node"
                      + " may use, up to "
                      + USABLE_CORES));
    }
  }

  private static void checkFileSystem(Machine machine, Results results) {
    FindingCode code = FindingCode.UNSAFE_FILE_SYSTEM;
    String fix = "put `troupe.data-dir` on a local disk or a block volume";
    machine
        .fileSystem()
        .ifPresentOrElse(
            type ->
                riskOf(type)
                    .map(risk -> code.of("the data is on %s, %s".formatted(type, risk), fix))
                    .ifPresent(results.findings()::add),
            () ->
                results.unchecked().add(code.of("the file system of the data is not known", fix)));
  }

  /** A server does not start on a file system that loses its files. */
  private static Optional<String> riskOf(String fileSystem) {
    String risk = ", whose locks and syncs Troupe cannot rely on";
    if (ON_NETWORK.matcher(fileSystem).matches()) {
      return Optional.of("a network file system" + risk);
    } else if (OF_HOST.matcher(fileSystem).matches()) {
      return Optional.of("a folder that a host shares with its guest" + risk);
    }
    return Optional.of("a file system in user space" + risk)
        .filter(_ -> FUSE.matcher(fileSystem).matches());
  }

  private static void checkMemory(Machine machine, Results results) {
    long needed = machine.heapBytes() + machine.rocksdbBytes() + JVM_BYTES;
    long limit = machine.memoryLimitBytes().orElse(Long.MAX_VALUE);
    if (needed > limit) {
      results
          .findings()
          .add(
              FindingCode.TOO_LITTLE_MEMORY.of(
                  "the process is killed above %d MiB of memory, but may need %d MiB for its heap, %d MiB for RocksDB, and at least %d MiB for the rest of the JVM"
                      .formatted(
                          limit >> 20,
                          machine.heapBytes() >> 20,
                          machine.rocksdbBytes() >> 20,
                          JVM_BYTES >> 20),
                  "raise the limit above %d MiB, or lower `-Xmx` or `troupe.sharding.state.rocksdb-memory`"
                      .formatted(needed >> 20)));
    }
  }

  private static void checkOpenFiles(Machine machine, Results results) {
    long needed = LEAST_OPEN_FILES + OPEN_FILES_OF_GIGABYTE * (machine.storedBytes() >> 30);
    String fix =
        "raise the limit with `ulimit -n %1$d`, or `LimitNOFILE=%1$d` for systemd"
            .formatted(Math.max(65_536, 2 * Long.highestOneBit(needed)));
    Matcher limit = OPEN_FILES.matcher(machine.limits().orElse(""));
    if (!limit.find()) {
      results
          .unchecked()
          .add(
              FindingCode.TOO_FEW_OPEN_FILES.of(
                  "this system does not tell how many files the process may open", fix));
    } else if (!limit.group(1).equals("unlimited") && Long.parseLong(limit.group(1)) < needed) {
      results
          .findings()
          .add(
              FindingCode.TOO_FEW_OPEN_FILES.of(
                  "the process may open %s files, and may need %d"
                      .formatted(limit.group(1), needed),
                  fix));
    }
  }
}
