package io.troupe.app.cli;

import io.troupe.cli.client.Credentials;
import io.troupe.cli.console.CommandFailure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which node to talk to, and with which token. */
final class NodeUrl {
  /** Where the nodes of {@code conf/} listen. */
  static final String DEFAULT = "http://127.0.0.1:8081";

  @Option(
      names = "--url",
      paramLabel = "URL",
      defaultValue = "${env:TROUPE_URL:-" + DEFAULT + "}",
      description = "The node to ask; any will do. Default: $TROUPE_URL, else " + DEFAULT + ".")
  private String url = DEFAULT;

  @Option(names = "--token-file", paramLabel = "FILE", description = Credentials.TOKEN_HELP)
  private @Nullable String tokenFile;

  KvClient client() throws CommandFailure {
    return new KvClient(url, Credentials.token(tokenFile, System.getenv()));
  }
}
