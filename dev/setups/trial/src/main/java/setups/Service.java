package setups;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.management.TroupeManagement;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import wallets.Turnover;
import wallets.Wallets;

/** The wallets on one node. With {@code -Dwithout.projection=true} they have no projection. */
public final class Service {
  private final ActorSystem<?> system;
  private final Wallets wallets;
  private final Optional<Turnover> turnover;

  public Service(ActorSystem<?> system) {
    this.system = system;
    wallets = new Wallets(system);
    turnover =
        Boolean.getBoolean("without.projection")
            ? Optional.empty()
            : Optional.of(new Turnover(system));
  }

  /**
   * Makes one transfer, and checks a key, the send, the view, the projection and the management
   * port. Each round needs the data of the rounds before it.
   *
   * @param round from 1 to 4
   */
  public void check(int round) {
    long sent = 10L * round;
    expect(100L, wallets.payIn("the same in each round", "anna", 100));
    expect(100 - sent, wallets.transfer("round-" + round, "anna", "ben", 10));
    Waiting.untilAsserted(() -> expect(sent, wallets.balance("ben")));
    Waiting.untilAsserted(
        () -> expect("List((anna," + (100 - sent) + "), (ben," + sent + "))", wallets.richest(5)));
    if (turnover.isPresent()) { // ifPresent would load Turnover, which one setup lacks
      Waiting.untilAsserted(() -> expect(sent, turnover.get().cents()));
    }
    expectPage("/troupe/status", "node-1");
    expectPage("/troupe/", "<html");
    // The meters appear within a second of the store's start, and a reload can be quicker.
    Waiting.untilAsserted(() -> expectPage("/metrics", "troupe_"));
    System.out.println("round " + round + " has passed");
  }

  Wallets wallets() {
    return wallets;
  }

  static void expect(Object expected, Future<?> reply) {
    Object actual = Waiting.get(FutureConverters.asJava(reply));
    if (!actual.toString().equals(expected.toString())) {
      throw new AssertionError("expected " + expected + ", but got " + actual);
    }
  }

  private void expectPage(String path, String part) {
    int port = Waiting.get(TroupeManagement.get(system).address()).orElseThrow().getPort();
    try (InputStream body = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      String page = new String(body.readAllBytes(), UTF_8);
      if (!page.contains(part)) {
        throw new AssertionError(path + " lacks " + part + ": " + page);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
