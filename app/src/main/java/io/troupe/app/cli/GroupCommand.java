package io.troupe.app.cli;

import io.troupe.app.http.GroupView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Ink;
import io.troupe.cli.console.Launcher;
import io.troupe.cli.console.Screen;
import io.troupe.cli.console.Table;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code ./troupe group}: who the members of groups are. */
@Command(
    name = "group",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "See who the members of replicated groups are, and change them while they work.",
      "",
      "Without a NAME, a command is about all groups of the node that is asked."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./troupe group status",
      "  ./troupe group replace --node node-3     node-3 is back with an empty disk",
      "  ./troupe group add kv --node node-4 --node node-5",
      "  ./troupe group add kv --node node-6 --instead-of node-1",
      "  ./troupe group remove kv --node node-1",
      "  ./troupe group transfer kv --node node-2"
    })
final class GroupCommand {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);
  private static final long SECONDS_WITHOUT_HINT = 15;

  /** A hand-over takes an election timeout at most. */
  private static final long TRANSFER_NANOS = Duration.ofSeconds(10).toNanos();

  private static final String EVEN = "Allow an even number of members.";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--at",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:8081",
      scope = ScopeType.INHERIT,
      description = "The HTTP address of any node that runs. Default: ${DEFAULT-VALUE}.")
  private URI at = URI.create("");

  /** A change of the members of one group. */
  private interface Change {
    /** Returns the members afterwards, or the same ones if there is nothing to do. */
    List<String> apply(List<String> voters) throws CommandFailure;
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Show who leads, and who the members are.")
  int status(@Parameters(paramLabel = "NAME", arity = "0..1") String name) throws CommandFailure {
    List<List<String>> rows = new ArrayList<>();
    for (GroupView group : named(name)) {
      rows.add(
          List.of(
              group.group(),
              Objects.requireNonNullElse(group.leader(), "-"),
              "" + group.term(),
              "" + group.commitIndex(),
              "" + group.lastIndex(),
              members(group)));
    }
    out()
        .println(
            Table.of(
                    "Groups, as " + at + " knows them",
                    List.of("group", "leader", "term", "committed", "last entry", "members"),
                    rows)
                .toText(new Ink(Launcher.hasColours())));
    return ExitCode.OK;
  }

  private static String members(GroupView group) {
    String voters = String.join(", ", group.voters());
    return group.stage().equals("settled")
        ? voters
        : voters + "; soon " + String.join(", ", group.next());
  }

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = {
        "Add nodes as members. They must be running, and have started the group.",
        "",
        "They receive the state first, and vote when they have it."
      })
  int add(
      @Parameters(paramLabel = "NAME", arity = "0..1") String name,
      @Option(names = "--node", paramLabel = "NODE", required = true) List<String> nodes,
      @Option(
              names = "--instead-of",
              paramLabel = "NODE",
              description = "A member that is removed as soon as the new ones vote.")
          List<String> leaving,
      @Option(names = "--even", description = EVEN) boolean even)
      throws CommandFailure {
    return change(
        name,
        even,
        voters -> {
          List<String> all = new ArrayList<>(voters);
          nodes.stream().filter(node -> !voters.contains(node)).forEach(all::add);
          if (leaving != null) {
            all.removeAll(leaving);
          }
          return all;
        });
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description = "Remove members. Their copies of the group's data are useless afterwards.")
  int remove(
      @Parameters(paramLabel = "NAME", arity = "0..1") String name,
      @Option(names = "--node", paramLabel = "NODE", required = true) List<String> nodes,
      @Option(names = "--even", description = EVEN) boolean even)
      throws CommandFailure {
    return change(
        name,
        even,
        voters -> {
          List<String> left = voters.stream().filter(voter -> !nodes.contains(voter)).toList();
          if (left.isEmpty()) {
            throw CommandFailure.usage(
                "that would leave the group without members, and lose its state");
          }
          return left;
        });
  }

  @Command(
      name = "replace",
      mixinStandardHelpOptions = true,
      description = {
        "Readmit a node that has lost its disk.",
        "",
        "It must be running, under its old node-id, with an empty data directory. Until it has the"
            + " state, the others decide without it."
      })
  int replace(
      @Parameters(paramLabel = "NAME", arity = "0..1") String name,
      @Option(names = "--node", paramLabel = "NODE", required = true) String node)
      throws CommandFailure {
    int changed = 0;
    for (GroupView group : named(name)) {
      if (group.voters().contains(node)) {
        out().println(group.group() + ": " + node + " receives the state again");
        api().change(group.group(), "members?renewed=" + NodeClient.encoded(node));
        awaitSettled(group.group(), group.voters());
        changed++;
      }
    }
    if (changed == 0) {
      throw CommandFailure.usage(node + " is not a member: use add");
    }
    return ExitCode.OK;
  }

  @Command(
      name = "transfer",
      mixinStandardHelpOptions = true,
      description = "Transfer leadership to another member. Ask the leader, with --at.")
  int transfer(
      @Parameters(paramLabel = "NAME") String name,
      @Option(names = "--node", paramLabel = "NODE", required = true) String node)
      throws CommandFailure {
    api().change(name, "leader?to=" + NodeClient.encoded(node));
    long begunNanos = System.nanoTime();
    while (!node.equals(api().group(name).leader())) {
      if (System.nanoTime() - begunNanos > TRANSFER_NANOS) {
        throw new CommandFailure(
            ExitCode.NO,
            name + ": " + node + " does not lead yet. It may be behind, or not run; try again");
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
    out().println(name + ": " + node + " leads");
    return ExitCode.OK;
  }

  @Command(
      name = "recover",
      mixinStandardHelpOptions = true,
      description = {
        "Let one node continue alone, after most members have lost their disks for good.",
        "",
        "What only the lost nodes had is lost. Of the nodes that are left, ask the one with the"
            + " last entry of the largest term; then add others, with empty data directories."
      })
  int recover(
      @Parameters(paramLabel = "NAME", arity = "0..1") String name,
      @Option(
              names = "--yes",
              description = "Carry it out. Without this, only show what would happen.")
          boolean yes)
      throws CommandFailure {
    for (GroupView group : named(name)) {
      if (group.leader() != null) {
        out().printf("%s: %s leads, nothing to do%n", group.group(), group.leader());
        continue;
      }
      String node = group.node();
      out()
          .printf(
              "%s: %s %s alone with what it has, up to entry %d in term %d%n",
              group.group(),
              node,
              yes ? "goes on" : "would go on",
              group.lastIndex(),
              group.term());
      if (yes) {
        api().change(group.group(), "members?alone=" + NodeClient.encoded(node));
      }
    }
    if (!yes) {
      out().println("nothing is changed; add --yes if the other members are lost for good");
    }
    return ExitCode.OK;
  }

  private int change(String name, boolean even, Change change) throws CommandFailure {
    for (GroupView group : named(name)) {
      List<String> target = change.apply(group.next()).stream().sorted().toList();
      if (target.equals(group.next())) {
        out().println(group.group() + ": nothing to do, the members are " + members(group));
        continue;
      }
      out().println(group.group() + ": " + members(group) + " -> " + String.join(", ", target));
      if (target.size() % 2 == 0 && !even) {
        throw CommandFailure.usage(
            "%d members tolerate the loss of %d, no more than %d members do: add --node or --instead-of, or --even"
                .formatted(target.size(), (target.size() - 1) / 2, target.size() - 1));
      }
      api()
          .change(
              group.group(),
              "members?voters="
                  + NodeClient.encoded(String.join(",", target))
                  + (even ? "&even=yes" : ""));
      awaitSettled(group.group(), target);
    }
    return ExitCode.OK;
  }

  private void awaitSettled(String name, List<String> target) throws CommandFailure {
    long begunNanos = System.nanoTime();
    AtomicReference<String> fed = new AtomicReference<>("");
    try (Screen screen = new Screen(out(), Launcher.hasTerminal())) {
      screen.begin(() -> progress(name, String.valueOf(fed.get()), System.nanoTime() - begunNanos));
      GroupView group = api().group(name);
      while (!group.stage().equals("settled") || !group.voters().equals(target)) {
        fed.set(fed(group));
        LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        group = api().group(name);
      }
      screen.end("done: the members are " + members(group));
    }
  }

  /** Returns how far each new member is. Only the leader knows; another node names it. */
  private static String fed(GroupView group) {
    if (group.leader() != null && !group.leader().equals(group.node())) {
      return " (" + group.leader() + " leads, and can tell how far)";
    }
    return new TreeMap<>(group.fed())
        .entrySet().stream()
            .map(it -> " " + it.getKey() + Screen.bar(it.getValue(), 100))
            .collect(Collectors.joining());
  }

  private static String progress(String name, String fed, long nanos) {
    long seconds = Duration.ofNanos(nanos).toSeconds();
    String hint =
        seconds < SECONDS_WITHOUT_HINT ? "" : "; do they run, and have they started the group?";
    return "%s: new members get the state%s, %d s (the change continues after Ctrl-C)%s"
        .formatted(name, fed, seconds, hint);
  }

  private List<GroupView> named(String name) throws CommandFailure {
    return name == null ? api().groups() : List.of(api().group(name));
  }

  private NodeClient api() {
    return new NodeClient(at);
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
