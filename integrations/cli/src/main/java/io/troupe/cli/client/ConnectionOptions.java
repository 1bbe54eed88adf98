package io.troupe.cli.client;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The options that say which nodes to ask, and with which credentials. */
public final class ConnectionOptions {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--at",
      paramLabel = "ADDRESS",
      split = ",",
      scope = ScopeType.INHERIT,
      description =
          "HOST:PORT or URL of a node's management port. Of several, the first that answers is"
              + " asked. Default: $TROUPE_AT, else this machine.")
  private @Nullable List<String> at;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = Credentials.TOKEN_HELP)
  private @Nullable String tokenFile;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "Use TLS, and trust only these certificates (PEM). Default: $TROUPE_CA.")
  private @Nullable String ca;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description =
          "Use TLS with this client certificate: PEM, or PKCS #12 with $TROUPE_CERT_PASSWORD."
              + " Default: $TROUPE_CERT.")
  private @Nullable String cert;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "The key of a PEM certificate, if it is in another file. Default: $TROUPE_KEY.")
  private @Nullable String key;

  @Option(
      names = "--retry-for",
      paramLabel = "SECONDS",
      scope = ScopeType.INHERIT,
      defaultValue = "60",
      description = "Follow long work for so long without an answer. Default: ${DEFAULT-VALUE}.")
  private int retrySeconds;

  /** Returns the options of a command, or of the noun under which it stands. */
  public static ConnectionOptions of(CommandSpec command) {
    for (CommandSpec mixin : command.mixins().values()) {
      if (mixin.userObject() instanceof ConnectionOptions options) {
        return options;
      }
    }
    return of(command.parent());
  }

  /** Returns whether an option or the environment names a node. */
  public boolean hasAddress() {
    return at != null || setting(null, "TROUPE_AT").isPresent();
  }

  /** Returns a client of the nodes that are named. */
  public NodeClient client() throws CommandFailure {
    Optional<String> trusted = setting(ca, "TROUPE_CA");
    Optional<String> shown = setting(cert, "TROUPE_CERT");
    if (key != null && shown.isEmpty()) {
      throw CommandFailure.usage("--key needs the certificate that belongs to it: add --cert");
    }
    boolean hasTls = trusted.isPresent() || shown.isPresent();
    List<NodeAddress> addresses = addresses(hasTls ? "https" : "http");
    Optional<SSLContext> tls = hasTls ? Optional.of(tls(trusted, shown)) : Optional.empty();
    return new NodeClient(
        new Exchange(CONNECT_TIMEOUT, Credentials.token(tokenFile, program().environment()), tls),
        addresses,
        Duration.ofSeconds(retrySeconds));
  }

  private List<NodeAddress> addresses(String scheme) throws CommandFailure {
    List<String> texts = at;
    if (texts == null) {
      String all = setting(null, "TROUPE_AT").orElse(program().defaultAddress());
      texts = List.of(all.split(",", -1));
    }
    Set<NodeAddress> addresses = new LinkedHashSet<>();
    for (String text : texts.isEmpty() ? List.of("") : texts) {
      addresses.add(NodeAddress.parse(at == null ? "TROUPE_AT" : "--at", text, scheme));
    }
    return List.copyOf(addresses);
  }

  private SSLContext tls(Optional<String> trusted, Optional<String> shown) throws CommandFailure {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          shown.isEmpty()
              ? null
              : Credentials.showing(
                  shown.get(),
                  setting(key, "TROUPE_KEY").orElse(shown.get()),
                  setting(null, "TROUPE_CERT_PASSWORD").orElse("")),
          trusted.isEmpty() ? null : Credentials.trusting(trusted.get()),
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new CommandFailure(ExitCode.FAILED, "this JVM cannot use TLS: " + e.getMessage());
    }
  }

  private Optional<String> setting(@Nullable String option, String variable) {
    return Optional.ofNullable(option)
        .or(() -> Optional.ofNullable(program().environment().get(variable)))
        .filter(value -> option != null || !value.isEmpty());
  }

  private Program program() {
    return (Program) spec.root().userObject();
  }
}
