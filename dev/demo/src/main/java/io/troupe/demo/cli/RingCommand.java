package io.troupe.demo.cli;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.demo.ring.RingJson;
import io.troupe.demo.ring.RingPage;
import io.troupe.demo.ring.RingReport;
import io.troupe.demo.ring.RingText;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ./troupe ring}. */
@Command(
    name = "ring",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Show where keys live, and what moves when nodes join or leave.",
      "",
      "Three ways beside each other: modulo N, as a baseline; the hash ring with virtual nodes; and"
          + " the table of shards that is planned from the ring. No node has to run."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./troupe ring a b c --key user:1 user:2",
      "  ./troupe ring a b c d --weights a=2 --racks a=r1,b=r1,c=r2,d=r3,e=r2 --join e",
      "  ./troupe ring a b c d --leave b --html ring.html"
    })
final class RingCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private RingArguments arguments = new RingArguments();

  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws CommandFailure {
    RingReport report = RingReport.of(arguments.question());
    output.show(
        spec.commandLine().getOut(),
        ink -> RingText.of(report, ink),
        () -> RingJson.of(report),
        () -> RingPage.of(report));
    return ExitCode.OK;
  }
}
