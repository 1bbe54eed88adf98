package io.troupe.bench.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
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

  /** Measures, prints the report, and returns whether all that was acknowledged is there. */
  protected abstract boolean run() throws Exception;

  @Override
  public final Integer call() throws Exception {
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      require(
          !(option.getValue() instanceof Collection<?> values && values.isEmpty()),
          option.longestName(),
          "an empty list",
          "is not allowed; name a value, or leave the option out");
    }
    return run() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  /** Creates a directory that is deleted at the end, and prints what machine and disk it is on. */
  protected final Path scratch() throws IOException {
    Path scratch = Scratch.below(Path.of(System.getProperty("java.io.tmpdir")));
    System.out.println("Machine: " + Machine.withDiskOf(scratch) + ".\n");
    return scratch;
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

  protected final void requireAmong(List<String> known, String option, List<String> names) {
    names.forEach(name -> require(known.contains(name), option, name, "is none of " + known));
  }

  /** Refuses the hash of a commit that cannot be built here. Any other name passes. */
  protected final void requireAvailableCommit(String option, String build) {
    require(
        !Release.isCommit(build) || Release.isAvailable(build),
        option,
        build,
        "is no commit of this checkout; correct the hash, or run git fetch --unshallow");
  }

  protected final void requireWritable(String option, Path file) {
    require(
        !Files.isDirectory(file) && isWritableDirectory(file.toAbsolutePath().resolveSibling("")),
        option,
        file,
        "is no file in a directory that can be written to");
  }

  protected final void requireWritableDirectory(String option, Path directory) {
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

  /** Refuses sizes that {@link Values} cannot have. */
  protected final void requireValueSizes(String option, List<Integer> sizes) {
    requireAtLeast(Values.MIN_BYTES, option, sizes);
    sizes.forEach(size -> require(size % Long.BYTES == 0, option, size, "must be a multiple of 8"));
  }
}
