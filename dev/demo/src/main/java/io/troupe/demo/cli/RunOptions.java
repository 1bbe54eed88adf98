package io.troupe.demo.cli;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.demo.propose.RunSettings;
import io.troupe.demo.recording.Recording;
import io.troupe.demo.recording.RecordingJson;
import io.troupe.demo.recording.RecordingPage;
import io.troupe.demo.recording.RecordingText;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.actors.Faults;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that say what to run, and what goes wrong. Each is checked. */
final class RunOptions {
  private static final int VALUES_MAX = 50;
  private static final int NODES_MAX = 9;
  private static final int LOSS_PERCENT_MAX = 90;
  private static final Pattern PERCENT = Pattern.compile("(\\d{1,3})\\s*%?");

  @Parameters(
      paramLabel = "VALUE",
      arity = "0..*",
      description = "What is proposed; 1 to " + VALUES_MAX + " values.")
  private List<String> values = new ArrayList<>();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "5",
      description =
          "How many nodes, 1 to " + NODES_MAX + ", called n1, n2, ... Default: ${DEFAULT-VALUE}.")
  private int size;

  @Option(
      names = "--loss",
      paramLabel = "P%",
      defaultValue = "0%",
      description = "How many of the messages between nodes are lost. Default: ${DEFAULT-VALUE}.")
  private String loss = "";

  @Option(
      names = "--crash",
      paramLabel = "NODE",
      description =
          "A node that crashes: 3, n3, or whoever acts then: leader (raft), proposer (paxos).")
  private String crash = "";

  @Option(
      names = "--partition",
      paramLabel = "SIDES",
      description =
          "The network splits for two seconds, e.g. 1,2/3,4,5; every node is on one side.")
  private String partition = "";

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      defaultValue = "1",
      description = "Another seed gives another run. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Option(
      names = "--routine",
      description = "Show also what brings nothing new, e.g. heartbeats. JSON always has it.")
  private boolean routine;

  @Option(
      names = "--json-version",
      paramLabel = "N",
      defaultValue = "${env:TROUPE_JSON_VERSION:-2}",
      description = "The lines that --json prints: 1 or 2. Default: $TROUPE_JSON_VERSION, else 2.")
  private int jsonVersion;

  /**
   * Checks the options, and returns what to run.
   *
   * @param command the command without its options
   * @param acting the protocol's name of the node that acts for all
   */
  RunSettings settings(String command, String acting) throws CommandFailure {
    if (values.isEmpty() || values.size() > VALUES_MAX) {
      throw CommandFailure.usage(
          "%d VALUEs: name 1 to %d, as in %s x y".formatted(values.size(), VALUES_MAX, command));
    }
    if (jsonVersion != 1 && jsonVersion != 2) {
      throw CommandFailure.usage("--json-version " + jsonVersion + ": use 1 or 2");
    }
    return new RunSettings(
        command + options(),
        nodes(),
        values,
        seed,
        new Faults(lossPercent(), victim(acting), sides()));
  }

  /** Shows a recording, and returns the exit code. */
  int show(Recording recording, OutputOptions output, PrintWriter out) throws CommandFailure {
    output.show(
        out,
        ink -> RecordingText.of(recording, routine, ink),
        () ->
            String.join(
                System.lineSeparator(),
                jsonVersion == 1
                    ? RecordingJson.ofVersionOne(recording)
                    : RecordingJson.of(recording)),
        () -> RecordingPage.of(recording, routine));
    return recording.good() ? ExitCode.OK : ExitCode.NO;
  }

  /** Returns the arguments of the same run, as a shell takes them. */
  private String options() {
    StringBuilder options = new StringBuilder();
    values.forEach(value -> options.append(' ').append(quoted(value)));
    options.append(" --nodes ").append(size);
    options.append(loss.startsWith("0") ? "" : " --loss " + loss);
    options.append(crash.isEmpty() ? "" : " --crash " + crash);
    options.append(partition.isEmpty() ? "" : " --partition " + partition);
    return options.append(" --seed ").append(seed).toString();
  }

  private static String quoted(String value) {
    return value.matches("[A-Za-z0-9._/:=@%+,-]+")
        ? value
        : "'" + value.replace("'", "'\\''") + "'";
  }

  private List<NodeId> nodes() throws CommandFailure {
    if (size < 1 || size > NODES_MAX) {
      throw CommandFailure.usage("--nodes " + size + ": use 1 to " + NODES_MAX);
    }
    return IntStream.rangeClosed(1, size).mapToObj(i -> new NodeId("n" + i)).toList();
  }

  private int lossPercent() throws CommandFailure {
    Matcher percent = PERCENT.matcher(loss);
    if (!percent.matches() || Integer.parseInt(percent.group(1)) > LOSS_PERCENT_MAX) {
      throw CommandFailure.usage("--loss " + loss + ": use 0% to " + LOSS_PERCENT_MAX + "%");
    }
    return Integer.parseInt(percent.group(1));
  }

  private Optional<Faults.Victim> victim(String acting) throws CommandFailure {
    if (crash.isEmpty()) {
      return Optional.empty();
    } else if (crash.equals(acting)) {
      return Optional.of(new Faults.Victim.Acting());
    }
    return Optional.of(new Faults.Victim.Named(node("--crash", crash, ", or " + acting)));
  }

  private List<Set<NodeId>> sides() throws CommandFailure {
    List<Set<NodeId>> sides = new ArrayList<>();
    if (partition.isEmpty()) {
      return sides;
    }
    String argument = "--partition " + partition;
    Set<NodeId> named = new LinkedHashSet<>();
    for (String side : partition.split("/", -1)) {
      Set<NodeId> members = new LinkedHashSet<>();
      for (String name : side.split(",", -1)) {
        NodeId node = node(argument, name.strip(), "");
        if (!named.add(node)) {
          throw CommandFailure.usage(
              argument + ": " + node + " is there twice; put it on one side");
        }
        members.add(node);
      }
      sides.add(members);
    }
    List<NodeId> forgotten = nodes().stream().filter(node -> !named.contains(node)).toList();
    if (!forgotten.isEmpty()) {
      throw CommandFailure.usage(
          argument + ": " + forgotten + " on no side; put every node on one");
    } else if (sides.size() < 2) {
      throw CommandFailure.usage(
          argument + ": one side is no split; separate sides by /, as in 1,2/3,4,5");
    }
    return sides;
  }

  private NodeId node(String argument, String name, String orElse) throws CommandFailure {
    return nodes().stream()
        .filter(node -> Arrays.asList(node.value(), node.value().substring(1)).contains(name))
        .findFirst()
        .orElseThrow(() ->
            CommandFailure.usage(
                "%s: there is no node \"%s\"; nodes are 1 to %d%s"
                    .formatted(argument, name, size, orElse)));
  }
}
