package io.troupe.cli.group;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.GroupView;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Screen;
import io.troupe.cli.console.Table;
import io.troupe.persistence.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe group}: who the members of groups are. */
@Command(
    name = "group",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "See who the members of replicated groups are, and change them while they work.",
      "",
      "Without a NAME, status, replace and recover are about all groups of the node that is asked."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  troupe group status",
      "  troupe group replace --node node-3     node-3 is back with an empty disk",
      "  troupe group add kv --node node-4 --node node-5",
      "  troupe group add kv --node node-6 --instead-of node-1",
      "  troupe group remove kv --node node-1",
      "  troupe group transfer kv --node node-2"
    })
public final class GroupCommand {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);
  private static final long SECONDS_WITHOUT_HINT = 15;

  /** A hand-over takes an election timeout at most. */
  private static final long TRANSFER_NANOS = Duration.ofSeconds(10).toNanos();

  /** A change waits so long for a leader. */
  private static final long ELECTION_NANOS = Duration.ofSeconds(3).toNanos();

  private static final String EVEN = "Allow an even number of members.";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  private @Nullable NodeClient client;

  /** A change of the members of one group. */
  private interface Change {
    /** Returns the members afterwards, or the same ones if there is nothing to do. */
    List<String> apply(List<String> voters) throws CommandFailure;
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Show who leads, and who the members are.")
  int status(
      @Parameters(paramLabel = "NAME", arity = "0..1", description = "The group. Default: all.")
          @Nullable String name)
      throws CommandFailure {
    List<List<String>> rows = new ArrayList<>();
    for (GroupView group : named(name)) {
      rows.add(
          List.of(
              group.group(),
              group.leader().orElse("-"),
              "" + group.term(),
              "" + group.commitIndex(),
              "" + group.lastIndex(),
              members(group)));
    }
    try (Printer out = new Printer(spec)) {
      out.table(
          Table.of(
              "Groups, as " + api().address() + " knows them",
              List.of("group", "leader", "term", "committed", "last entry", "members"),
              rows));
    }
    return ExitCode.OK;
  }

  private static String members(GroupView group) {
    String voters = String.join(", ", group.voters());
    if (!group.hasLog()) {
      return voters + " (as configured; this node has no log)";
    }
    return group.isSettled() ? voters : voters + "; soon " + String.join(", ", group.next());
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
      @Parameters(paramLabel = "NAME", description = "The group.") String name,
      @Option(
              names = "--node",
              paramLabel = "NODE",
              required = true,
              description = "A troupe.node-id.")
          List<String> nodes,
      @Option(
              names = "--instead-of",
              paramLabel = "NODE",
              description = "A member that is removed as soon as the new ones vote.")
          @Nullable List<String> leaving,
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
      description = "Remove members. Their replicas of the group are useless afterwards.")
  int remove(
      @Parameters(paramLabel = "NAME", description = "The group.") String name,
      @Option(
              names = "--node",
              paramLabel = "NODE",
              required = true,
              description = "A troupe.node-id.")
          List<String> nodes,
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
      @Parameters(paramLabel = "NAME", arity = "0..1", description = "The group. Default: all.")
          @Nullable String name,
      @Option(
              names = "--node",
              paramLabel = "NODE",
              required = true,
              description = "A troupe.node-id.")
          String node)
      throws CommandFailure {
    int changed = 0;
    for (String each : names(name)) {
      GroupView group = api().bestViewOf(each);
      if (group.voters().contains(node)) {
        say(group.group() + ": " + node + " receives the state again");
        put(group, "members?renewed=" + Request.encoded(node));
        awaitSettled(group, voters -> voters.contains(node));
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
      description = "Transfer leadership to another member. The leader must be among --at.")
  int transfer(
      @Parameters(paramLabel = "NAME", description = "The group.") String name,
      @Option(
              names = "--node",
              paramLabel = "NODE",
              required = true,
              description = "A troupe.node-id.")
          String node)
      throws CommandFailure {
    put(api().bestViewOf(name), "leader?to=" + Request.encoded(node));
    long begunNanos = System.nanoTime();
    while (!api().group(name).leader().equals(Optional.of(node))) {
      if (System.nanoTime() - begunNanos > TRANSFER_NANOS) {
        throw new CommandFailure(
            ExitCode.NO,
            name + ": " + node + " does not lead yet. It may be behind, or not run; try again");
      }
      Polling.pause(BETWEEN_LOOKS);
    }
    say(name + ": " + node + " leads");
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
      @Parameters(paramLabel = "NAME", arity = "0..1", description = "The group. Default: all.")
          @Nullable String name,
      @Option(
              names = "--yes",
              description = "Carry it out. Without this, only show what would happen.")
          boolean yes)
      throws CommandFailure {
    if (api().each().size() > 1) {
      throw CommandFailure.usage("name with --at only the one node that shall go on alone");
    }
    for (GroupView group : named(name)) {
      if (group.leader().isPresent()) {
        say("%s: %s leads, nothing to do".formatted(group.group(), group.leader().get()));
        continue;
      }
      String node = group.node();
      say(
          "%s: %s %s alone with what it has, up to entry %d in term %d"
              .formatted(
                  group.group(),
                  node,
                  yes ? "goes on" : "would go on",
                  group.lastIndex(),
                  group.term()));
      if (yes) {
        put(group, "members?alone=" + Request.encoded(node));
      }
    }
    if (!yes) {
      say("nothing is changed; add --yes if the other members are lost for good");
    }
    return ExitCode.OK;
  }

  private int change(String name, boolean even, Change change) throws CommandFailure {
    GroupView group = currentViewOf(name);
    List<String> target = change.apply(group.next()).stream().sorted().toList();
    if (target.equals(group.next())) {
      confirm(group);
      say(group.group() + ": nothing to do, the members are " + members(group));
      return ExitCode.OK;
    }
    say(group.group() + ": " + members(group) + " -> " + String.join(", ", target));
    if (target.size() % 2 == 0 && !even) {
      throw CommandFailure.usage(
          "%d members tolerate the loss of %d, no more than %d members do: add --node or --instead-of, or --even"
              .formatted(target.size(), (target.size() - 1) / 2, target.size() - 1));
    }
    put(
        group,
        "members?voters="
            + Request.encoded(String.join(",", target))
            + "&from="
            + Request.encoded(String.join(",", group.next()))
            + (even ? "&even=yes" : ""));
    awaitSettled(group, target::equals);
    return ExitCode.OK;
  }

  /** Fails if the leader has other members: a follower may not have heard of the last change. */
  private void confirm(GroupView group) throws CommandFailure {
    if (!group.isLeader()) {
      api().send(request(group, "members?from=" + Request.encoded(String.join(",", group.next()))));
    }
  }

  /** A change names all members, and the leader refuses one that is made from an old list. */
  private GroupView currentViewOf(String name) throws CommandFailure {
    long begunNanos = System.nanoTime();
    GroupView group = api().bestViewOf(name);
    while (!group.isCurrent()) {
      if (System.nanoTime() - begunNanos > ELECTION_NANOS) {
        throw new CommandFailure(
            ExitCode.NO,
            "%s: no node that was asked is a member that hears a leader, so nothing is changed. Name members of the group with --at"
                .formatted(name));
      }
      Polling.pause(BETWEEN_LOOKS);
      group = api().bestViewOf(name);
    }
    return group;
  }

  private void awaitSettled(GroupView before, Predicate<List<String>> isTarget)
      throws CommandFailure {
    String name = before.group();
    AtomicReference<GroupView> newest = new AtomicReference<>(before);
    long begunNanos = System.nanoTime();
    try (Printer out = new Printer(spec)) {
      Polling.follow(
          api(),
          out,
          () -> {
            GroupView group = api().group(name);
            newest.set(group);
            boolean knowsChange = group.commitIndex() > before.commitIndex();
            return knowsChange && group.isSettled() && isTarget.test(group.voters())
                ? Optional.empty()
                : Optional.of(progress(name, fed(group), System.nanoTime() - begunNanos));
          });
      out.done("the members are " + members(Objects.requireNonNull(newest.get())));
    }
  }

  /** Returns how far each new member is. Only the leader knows; another node names it. */
  private static String fed(GroupView group) {
    Optional<String> other = group.leader().filter(leader -> !leader.equals(group.node()));
    if (other.isPresent()) {
      return " (" + other.get() + " leads, and can tell how far)";
    }
    return group.fed().entrySet().stream()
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

  private List<GroupView> named(@Nullable String name) throws CommandFailure {
    return name == null ? api().groups() : List.of(api().group(name));
  }

  private List<String> names(@Nullable String name) throws CommandFailure {
    return name == null ? api().groups().stream().map(GroupView::group).toList() : List.of(name);
  }

  private void put(GroupView group, String change) throws CommandFailure {
    api().send(request(group, change));
  }

  private static Request request(GroupView group, String change) {
    return Request.put("/groups/" + Request.encoded(group.group()) + "/" + change);
  }

  private NodeClient api() throws CommandFailure {
    if (client == null) {
      client = connection.client();
    }
    return client;
  }

  private void say(String line) {
    spec.commandLine().getOut().println(Printable.of(line));
  }
}
