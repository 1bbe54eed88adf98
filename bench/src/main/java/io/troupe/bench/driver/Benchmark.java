package io.troupe.bench.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A command of {@code bench/run}. A subclass declares its options, and is listed in {@code Bench}.
 */
@Command(
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:every run ended well, and nothing acknowledged was lost",
      "1:a run failed, or lost something that was acknowledged",
      "2:an option is wrong"
    })
public abstract class Benchmark implements Callable<Integer> {
  @Spec CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--dir",
      order = 100,
      description = "Data goes below this directory, on the disk to measure.")
  private Path parentDirectory = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(
      names = "--out",
      order = 101,
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Also write the report to this file.")
  private Optional<Path> out = Optional.empty();

  /** Refuses wrong options of the subclass, before anything is measured. */
  protected abstract void checkOptions();

  /**
   * Measures. All that the page has by then is printed, also after a failure.
   *
   * @param scratch an empty directory, which is deleted at the end
   */
  protected abstract void run(Path scratch, Page page) throws RunFailed, IOException;

  @Override
  public final Integer call() throws IOException {
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      require(
          !(option.getValue() instanceof Collection<?> values && values.isEmpty()),
          option.longestName(),
          "an empty list",
          "is not allowed; name a value, or leave the option out");
    }
    checkOptions();
    requireWritableDirectory("--dir", parentDirectory);
    out.ifPresent(file -> requireWritable("--out", file));
    Path scratch = Scratch.below(parentDirectory);
    scratch.toFile().setExecutable(true, false); // PostgreSQL's user must get to its directories
    Machine machine = Machine.withDiskOf(scratch);
    require(
        !machine.keepsFilesInMemory(),
        "--dir",
        parentDirectory,
        "is in memory, where a sync costs nothing; name a disk");
    Page page = new Page();
    page.note(
        """
        ```
        machine: %s
        commit:  %s
        command: bench/run %s
        ```
        """
            .formatted(machine, Release.presentCommit(), arguments()));
    try {
      run(scratch, page);
      return CommandLine.ExitCode.OK;
    } catch (RunFailed failed) {
      System.err.println("\n" + failed.getMessage());
      return CommandLine.ExitCode.SOFTWARE;
    } finally {
      System.out.print(page);
      if (out.isPresent()) {
        Files.writeString(out.get(), page.toString());
      }
    }
  }

  /** Returns a report without its block about the machine, the commit and the command. */
  protected static String withoutHead(String report) {
    return report.split("\n\n", 2)[1];
  }

  /** Returns the arguments of this run, as a shell needs them. */
  private String arguments() {
    return spec.commandLine().getParseResult().originalArgs().stream()
        .map(it -> it.matches("[\\w@%+=:,./-]+") ? it : "'" + it.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  /** Refuses the value of an option, with exit code 2, unless {@code isRight}. */
  protected final void require(boolean isRight, String option, Object value, String rule) {
    if (!isRight) {
      throw new ParameterException(spec.commandLine(), option + ": " + value + " " + rule);
    }
  }

  protected final void requireAtLeast(int least, String option, List<Integer> values) {
    values.forEach(value -> require(value >= least, option, value, "must be at least " + least));
  }

  /** Refuses the hash of a commit that cannot be built here. Any other name passes. */
  protected final void requireAvailableCommit(String option, String build) {
    require(
        !Release.isCommit(build) || Release.isAvailable(build),
        option,
        build,
        "is no commit of this checkout; correct the hash, or run git fetch --unshallow");
  }

  private void requireWritable(String option, Path file) {
    require(
        !Files.isDirectory(file) && isWritableDirectory(file.toAbsolutePath().resolveSibling("")),
        option,
        file,
        "is no file in a directory that can be written to");
  }

  private void requireWritableDirectory(String option, Path directory) {
    require(
        isWritableDirectory(directory),
        option,
        directory,
        "is not a directory that can be written to");
  }

  /** Creates the directory of an option if it is missing, or refuses the option. */
  protected final void createWritableDirectory(String option, Path directory) {
    directory.toFile().mkdirs();
    requireWritableDirectory(option, directory);
  }

  private static boolean isWritableDirectory(Path directory) {
    return Files.isDirectory(directory) && Files.isWritable(directory);
  }
}
