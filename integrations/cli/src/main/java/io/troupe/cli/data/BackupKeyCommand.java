package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.sharding.Backups;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe backup key}. It asks no node. */
@Command(
    name = "key",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Create, rotate and retire the keys that encrypt backups.")
final class BackupKeyCommand {
  private static final String FILE = "The key file, on this machine.";
  private static final String KEY = "The id of a key in that file.";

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
      name = "add",
      mixinStandardHelpOptions = true,
      description = "Add a key that encrypts nothing yet, so that all nodes can get it first.")
  int add(@Parameters(paramLabel = "FILE", description = FILE) Path file) throws CommandFailure {
    try {
      long key = Backups.addKey(file);
      return done(
          "%s has the new key %s. Renew your copy and give the file to all nodes. Then activate the key"
              .formatted(file, key));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
  }

  @Command(
      name = "activate",
      mixinStandardHelpOptions = true,
      description = "Encrypt new backups with a key that all nodes have. The old keys stay.")
  int activate(
      @Parameters(paramLabel = "FILE", description = FILE) Path file,
      @Parameters(paramLabel = "KEY", description = KEY) long key)
      throws CommandFailure {
    try {
      Backups.activateKey(file, key);
      return done("key %s encrypts new backups. Give %s to all nodes".formatted(key, file));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
  }

  @Command(
      name = "retire",
      mixinStandardHelpOptions = true,
      description = "Remove a key. Exits with 1 while a backup in one of the targets needs it.")
  int retire(
      @Parameters(index = "0", paramLabel = "FILE", description = FILE) Path file,
      @Parameters(index = "1", paramLabel = "KEY", description = KEY) long key,
      @Parameters(
              index = "2..*",
              arity = "1..*",
              paramLabel = "TARGET",
              description = "Each directory on this machine, or URI, that has backups.")
          List<String> targets)
      throws CommandFailure {
    List<URI> uris = new ArrayList<>();
    for (String target : targets) {
      uris.add(Arguments.here(target));
    }
    try {
      Backups.retireKey(file, key, uris);
      return done(
          "key %s is removed. Renew your copy and give %s to all nodes".formatted(key, file));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
  }

  @Command(
      name = "rotate",
      mixinStandardHelpOptions = true,
      description = "Add a key and activate it at once. Only for a file that all nodes share.")
  int rotate(@Parameters(paramLabel = "FILE", description = FILE) Path file) throws CommandFailure {
    try {
      return report(file, Backups.rotateKey(file));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
  }

  private int report(Path file, long key) {
    return done(
        "%s has the new key %s. Keep a copy outside the cluster, then give the file to all nodes"
            .formatted(file, key));
  }

  private int done(String text) {
    try (Printer out = new Printer(spec)) {
      out.done(text);
    }
    return ExitCode.OK;
  }
}
