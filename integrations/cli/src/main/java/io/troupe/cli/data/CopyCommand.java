package io.troupe.cli.data;

import com.fasterxml.jackson.databind.node.TextNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe copy}. */
@Command(
    name = "copy",
    mixinStandardHelpOptions = true,
    description = {
      "Copy data from or into other persistence plugins, such as a database's.",
      "",
      "With --from the plugins are read, and without it they are written. They must be configured"
          + " on the node that is asked. An interrupted copy job goes on when the command is"
          + " repeated."
    })
public final class CopyCommand implements Callable<Integer> {
  /** The value of a bare {@code --from}. An empty value is a mistake, as of an unset variable. */
  private static final String NO_JOURNAL = "-";

  /** Half of what a node takes in one request by default. */
  private static final int PART_BYTES = 32 << 10;

  private static final List<String> ONLY_WITH_FROM =
      List.of("--read-journal", "--tag", "--no-tags", "--ids", "--leave-unlisted-ids");
  private static final List<String> NOT_WITH_FROM =
      List.of("--journal", "--leave-sends-and-timers");

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--from",
      paramLabel = "JOURNAL",
      arity = "0..1",
      fallbackValue = NO_JOURNAL,
      description =
          "Copy into Troupe, from the journal with this id, such as jdbc-journal. Leave the id out"
              + " to read only a --state-store.")
  private @Nullable String from;

  @Option(
      names = "--journal",
      paramLabel = "PLUGIN",
      description = "Copy events to the plugin with this id, such as jdbc-journal.")
  private @Nullable String journal;

  @Option(
      names = "--snapshot-store",
      paramLabel = "PLUGIN",
      description = "Copy snapshots to this plugin; with --from, from it.")
  private @Nullable String snapshotStore;

  @Option(
      names = "--state-store",
      paramLabel = "PLUGIN",
      description = "Copy durable states to this plugin; with --from, from it.")
  private @Nullable String stateStore;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description =
          "Copy only this entity type: what stands before the | of its persistence ids. Repeat it"
              + " for each.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--split-tag",
      paramLabel = "TAG",
      description =
          "With --type: copy although other types have this tag too. Its projections get the copied"
              + " events as new ones. Repeat it for each.")
  private List<String> splitTags = new ArrayList<>();

  @Option(
      names = "--leave-sends-and-timers",
      description =
          "Copy although outbox messages or timers wait, which other plugins cannot hold.")
  private boolean leaveSendsAndTimers;

  @Option(
      names = "--read-journal",
      paramLabel = "PLUGIN",
      description = "With --from: the read journal that lists ids, if it is not found by itself.")
  private @Nullable String readJournal;

  @Option(
      names = "--tag",
      paramLabel = "TAG",
      description = "With --from: a tag, if the source cannot list its tags. Repeat it for each.")
  private List<String> tags = new ArrayList<>();

  @Option(names = "--no-tags", description = "With --from: the source has no tags.")
  private boolean hasNoTags;

  @Option(
      names = "--ids",
      paramLabel = "FILE",
      description =
          "With --from: a file on this machine with persistence ids that the source does not list,"
              + " one on each line or in a column of a table.")
  private @Nullable Path idFile;

  @Mixin private IdFile idReader = new IdFile();

  @Option(
      names = "--leave-unlisted-ids",
      description = "With --from: copy without --ids, although the source is known to hide ids.")
  private boolean leavesUnlistedIds;

  @Override
  public Integer call() throws CommandFailure {
    try (Printer out = new Printer(spec)) {
      if (from == null) {
        copyTo(out);
      } else {
        copyFrom(from, out);
      }
    }
    return ExitCode.OK;
  }

  private void copyTo(Printer out) throws CommandFailure {
    refuse(ONLY_WITH_FROM, "%s is for copying into Troupe: name the source with --from");
    Map<String, Object> body = plugins(journal);
    if (body.isEmpty()) {
      throw CommandFailure.usage(
          "name a plugin: --from, --journal, --snapshot-store or --state-store");
    }
    addTypes(body);
    if (leaveSendsAndTimers) {
      body.put("leaveSendsAndTimers", true);
    }
    Job job = Job.start(connection.client(), Request.post("/copy", body));
    JobReport.print("copied", job.await(out), out);
  }

  private void copyFrom(String source, Printer out) throws CommandFailure {
    refuse(NOT_WITH_FROM, "%s is for copying out of Troupe: give either that or --from");
    if (source.isEmpty() || (source.equals(NO_JOURNAL) && stateStore == null)) {
      throw CommandFailure.usage("name a journal after --from, or only a --state-store");
    } else if (hasNoTags && !tags.isEmpty()) {
      throw CommandFailure.usage("give either --no-tags or --tag");
    }
    Map<String, Object> body = plugins(source.equals(NO_JOURNAL) ? null : source);
    addTypes(body);
    if (readJournal != null) {
      body.put("readJournal", readJournal);
    }
    for (String tag : tags) {
      if (Arguments.decoded(tag).isEmpty()) {
        throw CommandFailure.usage("a --tag is empty: name a tag, or give --no-tags");
      }
    }
    if (hasNoTags || !tags.isEmpty()) {
      body.put("tags", tags);
    }
    if (leavesUnlistedIds) {
      body.put("leaveUnlistedIds", true);
    }
    List<String> ids = idFile == null ? List.of() : idReader.persistenceIds(idFile, out::warning);
    NodeClient node = sendIds(ids, body, out);
    JobReport.print("copied", Job.start(node, Request.post("/copy-from", body)).await(out), out);
  }

  /**
   * Sends the ids in parts, names their list in the body, and returns the node that has the list.
   */
  private NodeClient sendIds(List<String> ids, Map<String, Object> body, Printer out)
      throws CommandFailure {
    NodeClient node = connection.client();
    Map<String, Object> part = new HashMap<>();
    for (int from = 0, to = 0; from < ids.size(); from = to) {
      out.progress(Printer.step("sending ids", from, ids.size()));
      for (long bytes = 0; to < ids.size() && bytes < PART_BYTES; to++) {
        bytes +=
            TextNode.valueOf(ids.get(to)).toString().getBytes(StandardCharsets.UTF_8).length + 1;
      }
      part.put("ids", ids.subList(from, to));
      String list = node.send(Request.post("/copy-from/ids", part)).path("idList").asText();
      part.put("idList", list);
      body.put("idList", list);
      node = node.pinned();
    }
    return node;
  }

  private void addTypes(Map<String, Object> body) throws CommandFailure {
    for (String type : types) {
      if (Arguments.decoded(type).contains("|")) {
        throw CommandFailure.usage("a --type has a |: give only what stands before it");
      }
    }
    if (types.isEmpty()) {
      refuse(List.of("--split-tag"), "%s is for copying some types: name them with --type");
    } else {
      body.put("types", types);
      body.put("splitTags", splitTags);
    }
  }

  private void refuse(List<String> options, String message) throws CommandFailure {
    for (String option : options) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw CommandFailure.usage(message.replace("%s", option));
      }
    }
  }

  private Map<String, Object> plugins(@Nullable String journalId) {
    Map<String, Object> body = new HashMap<>();
    if (journalId != null) {
      body.put("journal", journalId);
    }
    if (snapshotStore != null) {
      body.put("snapshotStore", snapshotStore);
    }
    if (stateStore != null) {
      body.put("stateStore", stateStore);
    }
    return body;
  }
}
