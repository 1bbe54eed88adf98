package io.troupe.demo.cli;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Launcher;
import io.troupe.cli.console.Screen;
import io.troupe.demo.trial.Demo;
import io.troupe.demo.trial.Watch;
import io.troupe.testkit.multijvm.TrialFailure;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./troupe demo}. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    description = {
      "Kill a node under load; see that its accounts go on elsewhere, and that nothing is lost.",
      "",
      "Starts three nodes on this machine, opens accounts, moves money between them, kills with"
          + " kill -9 the node on which one of them lives, restarts it, kills all three, restarts"
          + " them, and audits the accounts. Returns 0 only if all money and every acknowledged"
          + " transfer is there, once. Uses free ports and a temporary directory."
    })
final class DemoCommand implements Callable<Integer> {
  @Option(
      names = "--watch",
      description =
          "Instead, keep four nodes running under load until Ctrl-C, and print the address of a"
              + " dashboard that can kill and start them.")
  private boolean watches;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws CommandFailure, InterruptedException {
    try (Screen screen = new Screen(spec.commandLine().getOut(), Launcher.hasTerminal())) {
      if (watches) {
        new Watch(screen, Launcher.home()).run();
        return ExitCode.OK;
      }
      return new Demo(screen, Launcher.home()).run() ? ExitCode.OK : ExitCode.NO;
    } catch (TrialFailure e) {
      throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()));
    }
  }
}
