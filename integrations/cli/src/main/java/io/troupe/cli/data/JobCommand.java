package io.troupe.cli.data;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that starts a job on a node, follows it, and prints its result. */
abstract class JobCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  /** Checks the arguments, and returns the request that starts the job. */
  abstract Request request() throws CommandFailure;

  /** Returns the first words of the last line. */
  abstract String summary();

  @Override
  public final Integer call() throws CommandFailure {
    NodeClient client = connection.client();
    Request request = request();
    try (Printer out = new Printer(spec)) {
      JobReport.print(summary(), Job.start(client, request).await(out), out);
    }
    return ExitCode.OK;
  }
}
