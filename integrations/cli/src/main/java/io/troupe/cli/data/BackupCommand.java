package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Table;
import io.troupe.cli.console.Table.Cell;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.Progress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe backup}. Only {@code create} and {@code restore} ask a node. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Create, list, verify and restore backups.",
    subcommands = {BackupCreateCommand.class, RestoreCommand.class, BackupKeyCommand.class})
public final class BackupCommand {
  private static final String HERE =
      "A directory on this machine, or a URI such as s3://BUCKET/PREFIX.";
  private static final String KEYS =
      "The keys of encrypted backups. Clear backups are then refused.";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = {
        "List the complete backups in a target. Needs no cluster.",
        "",
        "Exits with 1 if there is none, or one cannot be read."
      })
  int list(
      @Parameters(paramLabel = "TARGET", description = HERE) String target,
      @Option(names = "--key-file", paramLabel = "FILE", description = KEYS) @Nullable Path keyFile)
      throws CommandFailure {
    List<String> unreadable = new ArrayList<>();
    try (Printer out = new Printer(spec)) {
      out.progress("reading " + target);
      URI uri = Arguments.here(target);
      List<Backup> backups =
          keyFile == null
              ? Backups.list(uri, unreadable::add)
              : Backups.list(uri, keyFile, unreadable::add);
      out.endProgress();
      warnOfIncomplete(uri, out);
      if (backups.isEmpty() && unreadable.isEmpty()) {
        throw new CommandFailure(ExitCode.NO, target + " has no complete backup");
      }
      out.table(
          new Table(
              "Backups in " + target,
              List.of("id", "kind", "time", "bootstrapped at", "shards", "records", "bytes"),
              backups.stream().map(BackupCommand::row).toList()));
      unreadable.forEach(out::warning);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
    return unreadable.isEmpty() ? ExitCode.OK : ExitCode.NO;
  }

  private static void warnOfIncomplete(URI target, Printer out) throws IOException {
    List<String> ids = Backups.incomplete(target);
    if (!ids.isEmpty()) {
      out.warning(
          "backup "
              + ids.get(ids.size() - 1)
              + (ids.size() > 1 ? ", like " + (ids.size() - 1) + " before it," : "")
              + " has pieces but no manifest, and cannot be restored: it is being taken, was"
              + " interrupted, or has lost its manifest");
    }
  }

  private static List<Cell> row(Backup backup) {
    return List.of(
        Cell.text(backup.id()),
        Cell.text(backup.isFull() ? "full" : "increment"),
        Cell.text(backup.time().toString()),
        Cell.text(backup.store().truncatedTo(ChronoUnit.SECONDS).toString()),
        Cell.number("" + backup.shards()),
        Cell.number("%,d".formatted(backup.records())),
        Cell.number("%,d".formatted(backup.bytes())));
  }

  @Command(
      name = "verify",
      mixinStandardHelpOptions = true,
      description = {
        "Read backups in full, and check them. Needs no cluster.",
        "",
        "Exits with 1 if one could not be restored."
      })
  int verify(
      @Parameters(paramLabel = "TARGET", description = HERE) String target,
      @Option(
              names = "--backup",
              paramLabel = "ID",
              description = "Only this one, with those that it needs.")
          @Nullable String id,
      @Option(names = "--key-file", paramLabel = "FILE", description = KEYS) @Nullable Path keyFile)
      throws CommandFailure {
    URI uri = Arguments.here(target);
    try (Printer out = new Printer(spec)) {
      Consumer<Progress> progress =
          now -> out.progress(out.timedStep(now.step(), now.done(), now.total()));
      List<String> problems;
      if (keyFile == null) {
        problems = id == null ? Backups.verify(uri, progress) : Backups.verify(uri, id, progress);
      } else {
        problems =
            id == null
                ? Backups.verify(uri, keyFile, progress)
                : Backups.verify(uri, keyFile, id, progress);
      }
      out.endProgress();
      if (id == null) {
        warnOfIncomplete(uri, out);
      }
      problems.forEach(out::warning);
      if (!problems.isEmpty()) {
        throw new CommandFailure(ExitCode.NO, "problems in " + target + ": " + problems.size());
      }
      out.done((id == null ? "every complete backup" : id) + " in " + target + " is intact");
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NO, String.valueOf(e.getMessage()));
    }
    return ExitCode.OK;
  }
}
