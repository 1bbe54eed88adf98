package io.troupe.demo.cli;

import io.troupe.cli.console.CommandFailure;
import io.troupe.demo.propose.RaftRecording;
import io.troupe.demo.recording.Recording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ./troupe raft propose VALUE..}. */
@Command(
    name = "raft",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Watch Raft at work, message by message.")
final class RaftCommand {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Command(
      name = "propose",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {
        "Have a Raft group agree on values, and show it message by message.",
        "",
        "Runs real nodes in this process: they elect a leader, and a client proposes the values one"
            + " after the other, each at another node. Faults happen when the first value is in the"
            + " leader's log. A split network heals after two seconds, a crashed node stays away."
            + " Clock, network and journals are simulated: a run takes no time, and the same"
            + " command shows the same again.",
        "",
        "Returns 0 if all values are committed on all nodes that are left, 1 if not."
      },
      footerHeading = "%nExamples:%n",
      footer = {
        "  ./troupe raft propose x",
        "  ./troupe raft propose x y z --loss 20%% --seed 7 --html raft.html",
        "  ./troupe raft propose x y --crash leader",
        "  ./troupe raft propose x y --partition 1,2/3,4,5"
      })
  int propose(@Mixin RunOptions options, @Mixin OutputOptions output) throws CommandFailure {
    Recording recording = RaftRecording.of(options.settings("./troupe raft propose", "leader"));
    return options.show(recording, output, spec.commandLine().getOut());
  }
}
