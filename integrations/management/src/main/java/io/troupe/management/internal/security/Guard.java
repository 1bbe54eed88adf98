package io.troupe.management.internal.security;

import io.troupe.actors.spi.NodePorts;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Problem;
import io.troupe.persistence.internal.settings.Section;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Decides whether a request may reach its handler. Thread-safe. */
public final class Guard {
  private final Origins origins;
  private final Credentials credentials;
  private final boolean isNetworkPrivate;

  /**
   * @param directory gives the node's data directory, once the node runs
   */
  public Guard(Section section, Supplier<Optional<Path>> directory) {
    this.origins = new Origins(section);
    this.credentials = new Credentials(section, new OwnToken(directory));
    this.isNetworkPrivate = NodePorts.isNetworkPrivate(section.config());
  }

  /**
   * The guard's answer.
   *
   * @param operator empty if the caller is not known, or the route is open
   * @param refusal empty if the request may reach its handler
   */
  public record Verdict(Optional<Operator> operator, Optional<Problem> refusal) {}

  public Verdict check(HttpRequest request, Endpoints endpoints, Access access) {
    Optional<Operator> operator =
        access == Access.OPEN ? Optional.empty() : credentials.operatorOf(request, endpoints);
    return new Verdict(
        operator,
        origins
            .refusal(request, access == Access.OPEN)
            .or(() -> roleFor(request, access).flatMap(needed -> refusal(operator, needed))));
  }

  /** Returns empty if anybody may make the request. */
  private Optional<Role> roleFor(HttpRequest request, Access access) {
    return switch (access) {
      case OPEN -> Optional.empty();
      case OWN_ROLE -> request.getHeader("Authorization").map(any -> Role.WATCH);
      case WATCH -> Optional.of(Role.WATCH);
      case DATA -> Optional.of(Role.READ);
      case CHANGE, RESERVATION -> Optional.of(Role.CHANGE);
      case APPLICATION ->
          credentials.areNeeded()
              ? Optional.of(isRead(request) ? Role.READ : Role.CHANGE)
              : Optional.empty();
    };
  }

  public static boolean isRead(HttpRequest request) {
    return Set.of("GET", "HEAD").contains(request.method().name());
  }

  private Optional<Problem> refusal(Optional<Operator> operator, Role needed) {
    if (operator.isEmpty()) {
      return Optional.of(credentials.refusal());
    }
    return operator
        .map(Operator::role)
        .filter(role -> !role.includes(needed))
        .map(role ->
            new Problem(
                403,
                "Role too low",
                "This needs the role %s, and the token has the role %s. Send another token of troupe.management.named-tokens-file."
                    .formatted(needed.word(), role.word())));
  }

  /** Returns whether this is a server whose configuration has no credentials. */
  public boolean needsOwnToken() {
    return credentials.needOwnToken();
  }

  /** Returns what an operator should know of a port beyond loopback; empty if nothing. */
  public Optional<String> warning(InetSocketAddress bound, boolean hasTls) {
    if (!Exposure.isBeyondLoopback(bound)) {
      return Optional.empty();
    }
    String start =
        "listens on %s:%s, beyond loopback".formatted(bound.getHostString(), bound.getPort());
    if (!credentials.areNeeded()) {
      return Optional.of(
          start
              + ", and has no credentials: it refuses operators' changes and looks into entities,"
              + " and the application's own routes on this port are open to all. Set"
              + " troupe.management.token-file");
    }
    return hasTls || isNetworkPrivate
        ? Optional.empty()
        : Optional.of(start + ", without TLS: whoever reads the network gets the token and data");
  }
}
