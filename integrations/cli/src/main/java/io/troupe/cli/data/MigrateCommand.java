package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe migrate}. */
@Command(
    name = "migrate",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Move in from a database, and keep the way back open.",
      "",
      "The nodes name the database's plugins in troupe.sharding.switch.replaces. Each step goes on"
          + " if the command or a node ends, and can be repeated."
    },
    subcommands = {
      MigrateCommand.Start.class, MigrateCommand.Status.class, MigrateCommand.Verify.class,
      MigrateCommand.Cutover.class, MigrateCommand.Rollback.class, MigrateCommand.Complete.class
    })
public final class MigrateCommand {
  private static final String REFUSED_IDS =
      "Go on although the two sides differ for the ids that the status lists as refused.";
  private static final String PROJECTIONS = "Go on although projections have not caught up.";

  private static final String WORKER =
      "Go on without this worker, as PROJECTION/KEY, or without all workers of a PROJECTION. Repeat"
          + " it for each.";

  /** Starts the job of a step, follows it, and prints the migration. */
  abstract static class Step implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    /** Checks the arguments, and returns the body of the request. */
    abstract Map<String, Object> body() throws CommandFailure;

    /** Fails if the result is no success. */
    void check(JsonNode migration) throws CommandFailure {}

    @Override
    public final Integer call() throws CommandFailure {
      Request request = Request.post("/migration/" + spec.name(), body());
      try (Printer out = new Printer(spec)) {
        JsonNode migration = Job.start(connection.client(), request).await(out);
        out.endProgress();
        MigrationReport.print(migration, out);
        check(migration);
      }
      return ExitCode.OK;
    }

    static void requireNoneRefused(JsonNode migration) throws CommandFailure {
      if (migration.path("refusedCount").asInt() > 0) {
        throw new CommandFailure(ExitCode.NO, "the ids that are listed as refused are not copied");
      }
    }
  }

  @Command(
      name = "start",
      mixinStandardHelpOptions = true,
      description =
          "Give the database's tables triggers, and copy them into the closed store, which then"
              + " follows them. The old cluster serves meanwhile.")
  static final class Start extends Step {
    @Option(
        names = "--tag",
        paramLabel = "TAG",
        description = "A tag, if the source cannot list its tags. Repeat it for each.")
    private List<String> tags = new ArrayList<>();

    @Option(names = "--no-tags", description = "The source, which cannot list its tags, has none.")
    private boolean hasNoTags;

    @Option(
        names = "--leave-unlisted-ids",
        description = "Copy although the source is known to hide ids.")
    private boolean leavesUnlistedIds;

    @Option(
        names = "--no-triggers",
        description =
            "Leave the database's schema alone. The cutover then compares all data, and fences"
                + " nothing.")
    private boolean hasNoTriggers;

    @Override
    Map<String, Object> body() throws CommandFailure {
      for (String tag : tags) {
        if (hasNoTags || Arguments.decoded(tag).isEmpty()) {
          throw CommandFailure.usage("give either --no-tags, or each --tag with a name");
        }
      }
      return Map.of(
          "tags",
          tags,
          "noTags",
          hasNoTags,
          "leaveUnlistedIds",
          leavesUnlistedIds,
          "noTriggers",
          hasNoTriggers);
    }

    @Override
    void check(JsonNode migration) throws CommandFailure {
      requireNoneRefused(migration);
    }
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description =
          "Show the phase, the lag, all that a cutover would refuse or leave behind, and the next"
              + " step.")
  static final class Status implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJson;

    @Override
    public Integer call() throws CommandFailure {
      JsonNode migration = connection.client().send(Request.get("/migration"));
      try (Printer out = new Printer(spec)) {
        if (isJson) {
          out.json(migration);
        } else {
          MigrationReport.print(migration, out);
        }
      }
      return ExitCode.OK;
    }
  }

  @Command(
      name = "verify",
      mixinStandardHelpOptions = true,
      description =
          "Let the application's behaviors recover each entity from both sides, and compare the"
              + " states.")
  static final class Verify extends Step {
    @Override
    Map<String, Object> body() {
      return Map.of();
    }

    @Override
    void check(JsonNode migration) throws CommandFailure {
      JsonNode found = migration.path("verification");
      if (!found.path("passed").asBoolean()) {
        throw new CommandFailure(
            ExitCode.NO,
            found.path("findings").isEmpty()
                ? "there was no entity to compare"
                : "the entities that are listed differ, or could not be compared");
      }
      requireNoneRefused(migration);
    }
  }

  @Command(
      name = "cutover",
      mixinStandardHelpOptions = true,
      description = {
        "Fence the database, copy the last changes, and open the store. The database then follows"
            + " Troupe.",
        "",
        "Stop all nodes of the old cluster first, once its projections have caught up."
      })
  static final class Cutover extends Step {
    @Option(
        names = "--unverified",
        description = "Go on without a verification, or in spite of its differences.")
    private boolean isUnverified;

    @Option(
        names = "--no-follow",
        description = "Leave the database as it is. A rollback then copies all data.")
    private boolean doesNotFollow;

    @Option(names = "--leave-refused-ids", description = REFUSED_IDS)
    private boolean leavesRefusedIds;

    @Option(names = "--leave-projections", description = PROJECTIONS)
    private boolean leavesProjections;

    @Option(names = "--leave-worker", paramLabel = "NAME", description = WORKER)
    private List<String> leftWorkers = new ArrayList<>();

    @Override
    Map<String, Object> body() {
      return Map.of(
          "unverified",
          isUnverified,
          "noFollow",
          doesNotFollow,
          "leaveRefusedIds",
          leavesRefusedIds,
          "leaveProjections",
          leavesProjections,
          "leaveWorkers",
          leftWorkers);
    }
  }

  @Command(
      name = "rollback",
      mixinStandardHelpOptions = true,
      description = {
        "End all writes to the store for good, and give the database the last changes.",
        "",
        "It sets the offsets of projections, and removes the triggers. Before the cutover, it only"
            + " removes the triggers."
      })
  static final class Rollback extends Step {
    @Option(
        names = "--leave-sends-and-timers",
        description =
            "Go on although outbox messages, timers or calls wait, which a database cannot hold.")
    private boolean leavesSendsAndTimers;

    @Option(names = "--leave-refused-ids", description = REFUSED_IDS)
    private boolean leavesRefusedIds;

    @Option(names = "--leave-projections", description = PROJECTIONS)
    private boolean leavesProjections;

    @Option(names = "--leave-worker", paramLabel = "NAME", description = WORKER)
    private List<String> leftWorkers = new ArrayList<>();

    @Override
    Map<String, Object> body() {
      return Map.of(
          "leaveSendsAndTimers",
          leavesSendsAndTimers,
          "leaveRefusedIds",
          leavesRefusedIds,
          "leaveProjections",
          leavesProjections,
          "leaveWorkers",
          leftWorkers);
    }
  }

  @Command(
      name = "complete",
      mixinStandardHelpOptions = true,
      description = "Stop writing to the database. No rollback can follow.")
  static final class Complete extends Step {
    @Mixin private Confirmation confirmation = new Confirmation();

    @Option(names = "--leave-refused-ids", description = REFUSED_IDS)
    private boolean leavesRefusedIds;

    @Override
    Map<String, Object> body() throws CommandFailure {
      confirmation.require("The database gets no further change, so no rollback can follow.");
      return Map.of("leaveRefusedIds", leavesRefusedIds);
    }
  }
}
