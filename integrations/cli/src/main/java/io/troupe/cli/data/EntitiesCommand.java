package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe entities}. */
@Command(
    name = "entities",
    preprocessor = EntitiesCommand.AllTypes.class,
    mixinStandardHelpOptions = true,
    description = {
      "List the ids of the entities of a type that have events or a durable state, in order. With"
          + " --prefix and no TYPE, list persistence ids of any form.",
      "",
      "With --failing, list the entities that cannot recover. Exits with 1 if a node that may lead"
          + " shards does not answer, the file of ids is incomplete, or --try-all cannot"
          + " look where the type stores its entities."
    })
public final class EntitiesCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Parameters(
      paramLabel = "TYPE",
      description = "The name of the entity type. Optional with --failing or --prefix.")
  private String type = "";

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "100",
      description = "Show at most so many. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Only ids that begin with this text, such as Account- without a TYPE.")
  private @Nullable String prefix;

  @Option(names = "--after", paramLabel = "CURSOR", description = "Go on after an earlier page.")
  private String after = "";

  @Option(names = "--json", description = "Print JSON.")
  private boolean isJson;

  @Option(
      names = "--failing",
      description = "List those that cannot recover, with sequence number and cause.")
  private boolean isFailing;

  @Option(
      names = "--try-all",
      description =
          "With TYPE and --failing: try a recovery of each entity, also of those that are not"
              + " running.")
  private boolean triesAll;

  @Option(
      names = "--mended",
      description = "List those that were repaired, with their last repair.")
  private boolean isMended;

  @Option(
      names = "--write-ids",
      paramLabel = "FILE",
      description = "With TYPE and --failing: write the ids to a new file, for a repair.")
  private @Nullable Path idFile;

  /** Gives {@code --failing} and {@code --prefix} the empty TYPE, which stands for all types. */
  static final class AllTypes implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // the stack is picocli's
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec none, Map<String, Object> info) {
      int next = words.size() - 1;
      while (next >= 0 && words.get(next).startsWith("-")) {
        OptionSpec option = command.optionsMap().get(words.get(next));
        next -= option == null ? 1 : 1 + option.arity().min();
      }
      if (next < 0 && words.stream().anyMatch(it -> it.matches("(?s)--failing|--prefix(=.*)?"))) {
        words.push("");
      }
      return false;
    }
  }

  @Override
  public Integer call() throws CommandFailure {
    if (idFile != null && (!isFailing || type.isEmpty())) {
      throw CommandFailure.usage("--write-ids needs a TYPE and --failing");
    } else if (triesAll && (!isFailing || type.isEmpty() || !after.isEmpty() || limit < 1)) {
      throw CommandFailure.usage(
          "--try-all needs a TYPE and --failing, no --after, and a --limit from 1");
    } else if (isMended && isFailing) {
      throw CommandFailure.usage("give only one of --mended and --failing");
    } else if (prefix != null && (isMended || isFailing)) {
      throw CommandFailure.usage("--prefix goes with neither --mended nor --failing");
    } else if (triesAll) {
      try (Printer out = new Printer(spec)) {
        new FailingSearch(Arguments.decoded(type), out)
            .run(connection.client(), limit, isJson, idFile);
      }
    } else if (isFailing) {
      listFailing();
    } else {
      listAll();
    }
    return ExitCode.OK;
  }

  private void listFailing() throws CommandFailure {
    if (!after.isEmpty()) {
      throw CommandFailure.usage("--failing has no pages: in place of --after, raise --limit");
    } else if (limit < 1 || limit > FailingList.MAX_LIMIT) {
      throw CommandFailure.usage("--limit lies between 1 and " + FailingList.MAX_LIMIT);
    }
    String route =
        "/entities/failing?type=%s&limit=%s"
            .formatted(Request.encoded(type), idFile == null ? limit : FailingList.MAX_LIMIT);
    FailingList list = new FailingList(connection.client().send(Request.get(route)));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(list.json());
      } else {
        list.print(limit, out);
      }
      SilentNodes.requireNoneIn(list.json());
      if (idFile != null) {
        int written = list.writeIds(type, idFile);
        if (!isJson) {
          out.line("ids written to %s: %d".formatted(idFile, written));
        }
        list.requireAllIn(idFile, written);
      }
    }
  }

  private void listAll() throws CommandFailure {
    String route =
        "/entities%s?limit=%s%s%s%s"
            .formatted(
                isMended ? "/mended" : "",
                limit,
                type.isEmpty() && prefix != null ? "" : "&type=" + Request.encoded(type),
                prefix == null ? "" : "&prefix=" + Request.encoded(Arguments.decoded(prefix)),
                after.isEmpty() ? "" : "&after=" + Request.encoded(after));
    JsonNode page = connection.client().send(Request.get(route));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(page);
      } else {
        Json.texts(page.path("ids")).forEach(out::line);
        for (JsonNode it : page.path("entities")) {
          out.line(it.path("id").asText() + ": " + EntityText.mark(it.path("mend")));
        }
        if (page.path("next").isTextual()) {
          out.warning("there are more: add --after " + page.path("next").asText());
        } else if (!isMended && after.isEmpty() && page.path("ids").isEmpty()) {
          out.note(
              prefix != null
                  ? "no id begins with this prefix"
                  : "nothing is stored under %s|ID. For persistence ids of another form, give --prefix in place of TYPE. Entities of another plugin are not listed"
                      .formatted(type));
        }
      }
    }
  }
}
