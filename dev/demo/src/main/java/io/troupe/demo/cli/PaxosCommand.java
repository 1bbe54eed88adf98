package io.troupe.demo.cli;

import io.troupe.cli.console.CommandFailure;
import io.troupe.demo.propose.PaxosRecording;
import io.troupe.demo.propose.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./troupe paxos propose VALUE..}. */
@Command(
    name = "paxos",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Watch Paxos at work, message by message.")
final class PaxosCommand {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Command(
      name = "propose",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {
        "Have nodes choose one of some values by Paxos, and show it message by message.",
        "",
        "Runs real nodes in this process: every node proposes, accepts and learns. Clients propose"
            + " the values, the first at the first node, the second at the last, and so on inwards;"
            + " the next when the last has its answer, or none after half a second. One value is"
            + " chosen, and whoever proposes later gets that one. Faults happen when the first"
            + " acceptor has accepted something. A split network heals after two seconds, a crashed"
            + " node stays away. Clock, network and journals are simulated: a run takes no time,"
            + " and the same command shows the same again.",
        "",
        "Returns 0 if one value is chosen and all nodes that are left have learned it, 1 if not."
      },
      footerHeading = "%nExamples:%n",
      footer = {
        "  ./troupe paxos propose x y",
        "  ./troupe paxos propose x y --duel --html paxos.html",
        "  ./troupe paxos propose x y --crash proposer",
        "  ./troupe paxos propose x y --partition 1,2/3,4,5",
        "  ./troupe paxos propose x y z --duel --loss 20%% --seed 7"
      })
  int propose(
      @Option(
              names = "--duel",
              description = "Propose all values at the same moment, each at a node of its own.")
          boolean duel,
      @Mixin RunOptions options,
      @Mixin OutputOptions output)
      throws CommandFailure {
    RunSettings settings =
        options.settings("./troupe paxos propose" + (duel ? " --duel" : ""), "proposer");
    int values = settings.values().size();
    int nodes = settings.nodes().size();
    if (duel && (values < 2 || values > nodes)) {
      throw CommandFailure.usage(
          "--duel takes 2 to %d VALUEs, each at a node of its own, not %d; --nodes gives more nodes"
              .formatted(nodes, values));
    }
    return options.show(PaxosRecording.of(settings, duel), output, spec.commandLine().getOut());
  }
}
