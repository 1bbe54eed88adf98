package seats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeatsTest {
  @Test
  void keys_timers_and_the_view_outlast_a_node(@TempDir Path directory) {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .settings("pekko.management.http.port = 0")
            .onStart(BoxOffice::startSeats)
            .start()) {
      for (var system : cluster.systems()) {
        Waiting.until("readiness", () -> ShardingAdmin.get(system).readiness().isYes());
      }
      BoxOffice office = new BoxOffice(cluster.system("node-1"));
      HttpRequest hold = HttpRequest.PUT("/hold?key=k1&seat=B5&customer=anna&seconds=600");
      HttpRequest shortHold = HttpRequest.PUT("/hold?key=k2&seat=B6&customer=anna&seconds=1");
      HttpRequest lateHold = HttpRequest.PUT("/hold?key=k3&seat=B5&customer=ben&seconds=600");
      HttpRequest buy = HttpRequest.PUT("/buy?key=k4&seat=B5&customer=anna");
      HttpRequest list = HttpRequest.GET("/seats?customer=anna");
      assertEquals("held for anna", send(office, hold));
      assertEquals("held for anna", send(office, shortHold));

      cluster.kill("node-2");

      assertEquals("held for anna", send(office, hold));
      assertEquals("sold to anna", send(office, buy));
      var sharding = ReplicatedSharding.get(cluster.system("node-1"));
      sharding.entityRefFor(Seat.TYPE, "B5").tell(new Seat.Expire());
      assertEquals("the seat is taken", send(office, lateHold));
      Waiting.untilAsserted(() -> assertEquals("[B5 sold]", send(office, list)));
    }
  }

  /** Repeats the request after a 503, as a client would. */
  private static String send(BoxOffice office, HttpRequest request) {
    HttpResponse response =
        Waiting.until(
            "an answer to " + request.getUri(),
            () -> Waiting.get(Node.answer(office, request)),
            it -> it.status().intValue() != 503);
    return ((HttpEntity.Strict) response.entity()).getData().utf8String().strip();
  }
}
