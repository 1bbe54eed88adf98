package io.troupe.management.internal.security;

import io.troupe.management.spi.Access;
import io.troupe.management.spi.Problem;
import io.troupe.persistence.internal.settings.Section;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Decides whether a request may reach its handler. Thread-safe. */
public final class Guard {
  private final Origins origins;
  private final Credentials credentials;

  public Guard(Section section) {
    this.origins = new Origins(section);
    this.credentials = new Credentials(section);
  }

  /** Returns why a request is not accepted; empty if it is. */
  public Optional<Problem> refusal(HttpRequest request, Endpoints endpoints, Access access) {
    boolean isOpen =
        access == Access.OPEN || (access == Access.APPLICATION && !credentials.areConfigured());
    return origins
        .refusal(request, access == Access.OPEN)
        .or(() -> isOpen ? Optional.empty() : credentials.refusal(request, endpoints));
  }

  /** Answers with the refusal, or else with the handler. */
  public CompletionStage<HttpResponse> admit(
      HttpRequest request,
      Endpoints endpoints,
      Access access,
      Supplier<CompletionStage<HttpResponse>> handler) {
    return refusal(request, endpoints, access).map(Guard::answer).orElseGet(handler);
  }

  /** Returns what an operator should know of a port beyond loopback; empty if nothing. */
  public Optional<String> warning(InetSocketAddress bound, boolean hasTls) {
    String start =
        "listens on %s:%s, beyond loopback".formatted(bound.getHostString(), bound.getPort());
    if (bound.getAddress().isLoopbackAddress()) {
      return Optional.empty();
    } else if (!credentials.areConfigured()) {
      return Optional.of(
          start
              + ", and has no credentials: it refuses operators' changes and looks into entities,"
              + " and the application's own routes on this port are open to all. Set"
              + " troupe.management.token-file");
    }
    return hasTls
        ? Optional.empty()
        : Optional.of(start + ", without TLS: whoever reads the network gets the token and data");
  }

  private static CompletionStage<HttpResponse> answer(Problem problem) {
    HttpResponse response = problem.toResponse();
    return CompletableFuture.completedStage(
        problem.status() == 401
            ? response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"troupe\""))
            : response);
  }
}
