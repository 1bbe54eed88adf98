package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.sharding.Backups;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe backup key}. It asks no node. */
@Command(
    name = "key",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Create and rotate the keys that encrypt backups.")
final class BackupKeyCommand {
  private static final String FILE = "The key file, on this machine.";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Make a key file with one key. Replaces no file.")
  int create(@Parameters(paramLabel = "FILE", description = FILE) Path file) throws CommandFailure {
    try {
      return report(file, Backups.createKeyFile(file));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
  }

  @Command(
      name = "rotate",
      mixinStandardHelpOptions = true,
      description = "Add a key for new backups. The old keys stay, to read the earlier backups.")
  int rotate(@Parameters(paramLabel = "FILE", description = FILE) Path file) throws CommandFailure {
    try {
      return report(file, Backups.rotateKey(file));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
  }

  private int report(Path file, long key) {
    try (Printer out = new Printer(spec)) {
      out.done(
          "%s has the new key %s. Keep a copy outside the cluster, then give the file to all nodes"
              .formatted(file, key));
    }
    return ExitCode.OK;
  }
}
