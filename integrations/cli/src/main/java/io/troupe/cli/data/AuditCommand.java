package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.sharding.spi.AuditHash;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe audit}. */
@Command(
    name = "audit",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Find the lines of an entity in the audit trail, or give old lines its key.")
public final class AuditCommand {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Command(
      name = "digest",
      mixinStandardHelpOptions = true,
      description = {
        "Print the digests by which the audit trail names an entity, one on each line.",
        "",
        "Asks each node of --at, as a node may have used a key of its own."
      })
  int digest(
      @Parameters(
              paramLabel = "TYPE",
              description = "The entity's type; '' if ID is the whole text.")
          String type,
      @Parameters(paramLabel = "ID", description = "The entity's id.") String id)
      throws CommandFailure {
    String hash = AuditHash.of(Arguments.decoded(type.isEmpty() ? id : type + "|" + id));
    Set<String> digests = new LinkedHashSet<>();
    for (NodeClient node : connection.client().each()) {
      node.send(request(List.of(hash))).forEach(ofKey -> digests.add(ofKey.path(0).asText()));
    }
    try (Printer out = new Printer(spec)) {
      digests.forEach(out::line);
    }
    return ExitCode.OK;
  }

  @Command(
      name = "convert",
      mixinStandardHelpOptions = true,
      description = {
        "Copy a log, with the plain hashes of an earlier release replaced by digests with a key.",
        "",
        "Other lines stay as they are. Not for lines that were written with audit-key-file."
      })
  int convert(
      @Parameters(paramLabel = "LOG", description = "A text file on this machine.") Path log,
      @Parameters(paramLabel = "COPY", description = "A file that does not exist.") Path copy)
      throws CommandFailure {
    NodeClient node = connection.client();
    AuditConversion conversion = new AuditConversion(hashes -> digestsOfStore(node, hashes));
    digestsOfStore(node, List.of()); // a refusal leaves no file
    try (BufferedReader in = Files.newBufferedReader(log, ISO_8859_1);
        Writer out = Files.newBufferedWriter(copy, ISO_8859_1, CREATE_NEW)) {
      conversion.copy(in, out);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "%s is not converted: %s".formatted(log, e));
    }
    if (conversion.convertedLines() == 0) {
      throw new CommandFailure(
          ExitCode.NO,
          "%s has no line with plain hashes, so %s is a mere copy. Lines inside other JSON must be"
                  .formatted(log, copy)
              + " unwrapped first");
    }
    try (Printer out = new Printer(spec)) {
      out.done(
          "wrote %s; converted lines: %d. Delete %s and its other copies"
              .formatted(copy, conversion.convertedLines(), log));
    }
    return ExitCode.OK;
  }

  private static List<String> digestsOfStore(NodeClient node, List<String> hashes)
      throws CommandFailure {
    JsonNode digests = node.send(request(hashes)).path("store");
    if (!digests.isArray()) {
      throw new CommandFailure(
          ExitCode.NO,
          "the store has no key yet: upgrade all nodes, and remove troupe.compatibility.max-level");
    }
    return Json.list(digests, JsonNode::asText);
  }

  private static Request request(List<String> hashes) {
    return Request.post("/audit/digests", Map.of("hashes", hashes));
  }
}
