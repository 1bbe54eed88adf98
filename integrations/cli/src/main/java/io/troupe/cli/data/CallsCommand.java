package io.troupe.cli.data;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe calls}. */
@Command(
    name = "calls",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Pause, resume, retry or fail durable calls. `troupe deliveries` lists them.")
public final class CallsCommand {
  private static final String CHOICE =
      "Name one call, or give the filters of `troupe deliveries`, for at most 100,000 calls.";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  /** One kind of call, or all. */
  static final class Kinds {
    @Parameters(arity = "0..1", paramLabel = "KIND", description = "The name of a DurableCall.")
    private @Nullable String kind;

    @Option(names = "--all", description = "All kinds, also those that are not known yet.")
    private boolean isAll;

    private Map<String, Object> body() throws CommandFailure {
      if (isAll == (kind != null)) {
        throw CommandFailure.usage("give either a KIND or --all");
      }
      return kind == null ? Map.of("all", true) : Map.of("kind", kind);
    }

    private String text() {
      return kind == null ? "all calls" : "the calls of the kind " + kind;
    }
  }

  /** One call, or the stuck ones that fit a filter. */
  static final class Which {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "TYPE",
        description = "The type of the entity that has made the call.")
    private String type = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "That entity's id.")
    private String id = "";

    @Parameters(
        index = "2",
        arity = "0..1",
        paramLabel = "NUMBER",
        description = "As `troupe deliveries` or `troupe entity TYPE ID` shows it.")
    private String number = "";
  }

  @Command(
      name = "pause",
      mixinStandardHelpOptions = true,
      description = {
        "Begin no attempt of a kind of call, in the whole cluster, until it is resumed.",
        "",
        "Attempts that have begun go on. The time after which a call is given up runs on."
      })
  int pause(@Mixin Kinds kinds) throws CommandFailure {
    return send("/calls/pause", kinds, "paused");
  }

  @Command(
      name = "resume",
      mixinStandardHelpOptions = true,
      description = "Let paused calls go on. Those whose time is over are given up.")
  int resume(@Mixin Kinds kinds) throws CommandFailure {
    return send("/calls/resume", kinds, "resumed");
  }

  private int send(String route, Kinds kinds, String done) throws CommandFailure {
    Request request = Request.post(route, kinds.body());
    connection.client().send(request);
    try (Printer out = new Printer(spec)) {
      out.done(done + " " + kinds.text());
    }
    return ExitCode.OK;
  }

  @Command(
      name = "retry",
      mixinStandardHelpOptions = true,
      description = {"Try failed calls now, unless their kind is paused.", "", CHOICE})
  int retry(@Mixin Which which, @Mixin DeliveryFilterOptions filter) throws CommandFailure {
    return change(choose(which, filter), "/calls/retry", "retried");
  }

  @Command(
      name = "fail",
      mixinStandardHelpOptions = true,
      description = {
        "Give calls up. Each entity gets a failure with the effect UNKNOWN, or the outcome of an"
            + " attempt that is under way.",
        "",
        CHOICE
      })
  int fail(
      @Mixin Which which, @Mixin DeliveryFilterOptions filter, @Mixin Confirmation confirmation)
      throws CommandFailure {
    ChosenDeliveries chosen = choose(which, filter);
    confirmation.require(
        "These are never tried again, and their entities get a failure: %s."
            .formatted(chosen.summary()));
    return change(chosen, "/calls/fail", "failed");
  }

  private ChosenDeliveries choose(Which which, DeliveryFilterOptions filter) throws CommandFailure {
    if (!filter.isEmpty() && (which.type + which.id + which.number).isEmpty()) {
      filter.onlyCalls();
      return ChosenDeliveries.stuck(connection.client(), filter, "call");
    } else if (!filter.isEmpty()
        || which.type.isEmpty()
        || which.id.isEmpty()
        || !which.number.matches("[1-9][0-9]{0,18}")) {
      throw CommandFailure.usage(
          "give either a TYPE, an ID and a NUMBER, as `troupe deliveries` shows them, or a filter"
              + " such as --call NAME");
    }
    String entity = Arguments.decoded(which.type) + "|" + Arguments.decoded(which.id);
    return ChosenDeliveries.oneCall(connection.client(), entity, which.number);
  }

  private int change(ChosenDeliveries chosen, String route, String done) throws CommandFailure {
    try (Printer out = new Printer(spec)) {
      chosen.change(route, "calls", done, out);
    }
    return ExitCode.OK;
  }
}
