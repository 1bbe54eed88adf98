package io.troupe.app.cli;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Launcher;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code ./troupe get KEY}. */
@Command(
    name = "get",
    mixinStandardHelpOptions = true,
    description = {
      "Print the value of a key.",
      "",
      "Without --max-age, the answer reflects every write that was acknowledged before. It is"
          + " printed byte for byte; a line feed follows on a terminal only."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./troupe get greeting",
      "  ./troupe get --etag greeting     also the ETag, on standard error",
      "  ./troupe get --max-age 5 greeting",
      "  ./troupe get photo > photo.jpg"
    })
final class GetCommand implements Callable<Integer> {
  /** The node reads nine digits. */
  private static final int LONGEST_AGE = 999_999_999;

  @Spec private CommandSpec spec = CommandSpec.create();
  @ParentCommand private TroupeCommand troupe = new TroupeCommand();
  @Mixin private NodeUrl node = new NodeUrl();

  @Option(names = "--etag", description = "Print the value's ETag on standard error.")
  private boolean etag;

  @Option(
      names = "--max-age",
      paramLabel = "SECONDS",
      description =
          "A weak read, which may miss the writes of so many seconds. A node that knows its replica"
              + " to be that recent answers alone, also without a majority.")
  private int maxAge;

  @Parameters(paramLabel = "KEY", description = "1 to 256 characters.")
  private String key = "";

  @Override
  public Integer call() throws CommandFailure, IOException {
    if (maxAge < 0 || maxAge > LONGEST_AGE) {
      throw new CommandFailure(
          ExitCode.USAGE, "--max-age is " + maxAge + ": give 0 to " + LONGEST_AGE + " seconds.");
    }
    KvClient client = node.client();
    HttpResponse<byte[]> response =
        client.send(client.key(key).header("Cache-Control", "max-age=" + maxAge).GET());
    if (etag) {
      spec.commandLine()
          .getErr()
          .println("ETag " + response.headers().firstValue("ETag").orElse("unknown"));
    }
    OutputStream out = troupe.valuesOut();
    out.write(response.body());
    if (Launcher.hasTerminal()) {
      out.write("\n".getBytes(StandardCharsets.UTF_8));
    }
    out.flush();
    return ExitCode.OK;
  }
}
