package io.troupe.management.internal.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.Stages;
import io.troupe.management.internal.security.Endpoints;
import io.troupe.management.internal.security.Guard;
import io.troupe.management.internal.security.Operator;
import io.troupe.management.internal.server.Timeouts;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.AuditTrail;
import io.troupe.sharding.spi.Order;
import io.troupe.sharding.spi.Requester;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * The only way from a server to a handler. It asks the guard, calls the handler in the caller's
 * name, and writes the audit line before the answer leaves. Thread-safe.
 */
public final class AuditedRequests {
  private static final Duration SUM_INTERVAL = Duration.ofMinutes(1);
  private static final String DENIED = "denied";
  private static final String REFUSED = "refused";

  private final ActorSystem<?> system;
  private final Guard guard;
  private final Duration timeout;
  private final AuditTrail trail;
  private final Repeats repeats;

  /**
   * @param timeout after this time without an answer, a request's result is unknown
   */
  public AuditedRequests(ActorSystem<?> system, Guard guard, Duration timeout) {
    this.system = system;
    this.guard = guard;
    this.timeout = timeout;
    this.trail =
        new AuditTrail(
            system,
            () -> Troupe.get(system).self().map(NodeId::value).orElse(""),
            System::currentTimeMillis);
    this.repeats = new Repeats(this::write, this::afterInterval);
  }

  /**
   * Answers with the guard's refusal, or else with the handler.
   *
   * @param request with its body in memory
   */
  public CompletionStage<HttpResponse> answer(
      HttpRequest request, Endpoints endpoints, Router.Match match) {
    Guard.Verdict verdict = guard.check(request, endpoints, match.access());
    Optional<Operator> operator = verdict.operator();
    Requester requester =
        new Requester(
            operator.map(Operator::name).orElse("unknown"),
            endpoints.peer().map(InetAddress::getHostAddress).orElse("unknown"));
    if (verdict.refusal().isPresent()) {
      Problem problem = verdict.refusal().get();
      Order order =
          operator.isPresent()
              ? RequestDetails.of(request, match)
              : RequestDetails.routeOf(request, match);
      repeats.add(
          new Repeats.Line(
              requester,
              order.with("status", problem.status()).with("reason", problem.title()),
              DENIED));
      return CompletableFuture.completedStage(denial(problem));
    }
    HttpRequest known = operator.map(it -> request.addAttribute(Operator.KEY, it)).orElse(request);
    CompletionStage<HttpResponse> answer =
        requester.run(() -> CompletableFuture.completedStage(known).thenCompose(match.handler()));
    if (!isAudited(match.access(), operator)) {
      return answer;
    }
    return Timeouts.within(system, timeout, answer)
        .exceptionally(AuditedRequests::responseTo)
        .thenAccept(response ->
            audit(requester, RequestDetails.of(request, match), match.access(), response))
        .thenCompose(written -> answer);
  }

  private static boolean isAudited(Access access, Optional<Operator> operator) {
    return switch (access) {
      case OPEN, OWN_ROLE, APPLICATION -> false;
      case WATCH -> operator.filter(Operator::mayReadData).isPresent();
      case DATA, CHANGE, RESERVATION -> true;
    };
  }

  private void audit(Requester requester, Order asked, Access access, HttpResponse response) {
    int status = response.status().intValue();
    Order order = asked.with("status", status);
    String result = resultOf(status);
    if (access == Access.WATCH || result.equals(DENIED) || result.equals(REFUSED)) {
      repeats.add(new Repeats.Line(requester, order, result));
      return;
    }
    JsonNode shown = RequestDetails.jsonOf(response.entity());
    if (status == 202 && shown.has("id") && shown.has("state")) {
      // A job that is refused at once may have no lines of its own.
      boolean isRefused = shown.path("state").asText().equals(REFUSED);
      trail.write(requester.inJob(shown.path("id").asText()), order, isRefused ? REFUSED : result);
    } else {
      trail.write(requester, order.entities(shown.findValuesAsText("persistenceId")), result);
    }
  }

  private static String resultOf(int status) {
    return switch (status) {
      case 202 -> "accepted";
      case 401, 403 -> DENIED;
      case 500, 504 -> "unknown";
      default -> status < 400 ? "done" : REFUSED;
    };
  }

  /** Has the status with which the server answers such a failure. */
  private static HttpResponse responseTo(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    return cause instanceof Problem.Raised raised
        ? raised.problem().toResponse()
        : HttpResponse.create().withStatus(cause instanceof TimeoutException ? 504 : 500);
  }

  private static HttpResponse denial(Problem problem) {
    HttpResponse response = problem.toResponse();
    return problem.status() == 401
        ? response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"troupe\""))
        : response;
  }

  private void write(Repeats.Line line) {
    trail.write(line.requester(), line.order(), line.result());
  }

  /** The task also runs if the ActorSystem ends earlier. */
  private void afterInterval(Runnable task) {
    var _ =
        Timeouts.within(system, SUM_INTERVAL, new CompletableFuture<>())
            .whenComplete((never, timeIsUp) -> task.run());
  }
}
