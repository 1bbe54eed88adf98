package seats;

import io.troupe.sharding.AskFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;

public final class Node {
  public static void main(String[] args) {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "seats");
    BoxOffice.startSeats(system);
    Function<HttpRequest, CompletionStage<HttpResponse>> handler =
        request -> answer(new BoxOffice(system), request);
    Http.get(system)
        .newServerAt("127.0.0.1", system.settings().config().getInt("seats.port"))
        .bind(handler);
  }

  static CompletionStage<HttpResponse> answer(BoxOffice office, HttpRequest request) {
    request.discardEntityBytes(office.system());
    try {
      return route(office, request)
          .thenApply(reply -> response(200, reply))
          .exceptionally(failure -> failed(failure.getCause()));
    } catch (IllegalArgumentException wrong) {
      return CompletableFuture.completedStage(response(400, wrong.getMessage()));
    }
  }

  private static CompletionStage<?> route(BoxOffice office, HttpRequest request) {
    String customer = get(request, "customer");
    return switch (request.method().value() + " " + request.getUri().path()) {
      case "PUT /hold" -> {
        int seconds = Integer.parseInt(get(request, "seconds"));
        yield office.hold(get(request, "key"), get(request, "seat"), customer, seconds);
      }
      case "PUT /buy" -> office.buy(get(request, "key"), get(request, "seat"), customer);
      case "GET /seats" -> office.seatsOf(customer);
      default -> throw new IllegalArgumentException("use PUT /hold, PUT /buy or GET /seats");
    };
  }

  private static String get(HttpRequest request, String name) {
    String value = request.getUri().query().getOrElse(name, "");
    if (!value.matches("\\w{1,40}")) {
      throw new IllegalArgumentException("give " + name + ", as 1 to 40 letters or digits");
    }
    return value;
  }

  private static HttpResponse failed(Throwable failure) {
    boolean isFinal = AskFailure.of(failure).repeat() == AskFailure.Repeat.NEVER;
    return response(isFinal ? 409 : 503, failure.getMessage());
  }

  private static HttpResponse response(int status, Object text) {
    return HttpResponse.create().withStatus(status).withEntity(text + "\n");
  }
}
