package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of the StatefulSet, with real JVMs under load. It needs {@code sh}, {@code curl} and the
 * addresses 127.0.0.x, which Linux has. {@code -Drestarts=..} says how many pods are restarted.
 *
 * <p>Run it on a machine that is not overloaded. A node that gets no CPU for 0.6 s counts as failed,
 * which costs the asks in progress; the others then log that it is silent.
 */
@Tag("soak")
class StatefulSetTest {
  private static final int RESTARTS = Integer.getInteger("restarts", 10);

  @Test
  void no_ask_fails_while_pods_restart_at_new_addresses_and_all_data_outlives_the_set(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    System.out.println("the logs are in " + directory);
    try (Pods pods = new Pods(directory)) {
      pods.start(0, 1);
      pods.await("a pod that is alive", () -> pods.probe(0, "livenessProbe") == 200);
      assertNotEquals(200, pods.probe(0, "readinessProbe"), "a founding node is missing");
      pods.start(2);
      pods.awaitReady(0, 1, 2);
      step("founded");

      for (int restart = 0; restart < RESTARTS; restart++) {
        int ordinal = 2 - restart % 3;
        pods.delete(ordinal);
        pods.start(ordinal);
        pods.awaitReady(ordinal);
        step("restarted pod " + ordinal);
        assertEquals(List.of(), lines(pods, 3, LoadedPod.FAILED));
      }

      pods.start(3);
      pods.awaitReady(3);
      pods.await("the new pod's shards", () -> isSettled(pods.status(0), 4));
      assertEquals(
          List.of("zone-0", "zone-1", "zone-2", "zone-0"),
          pods.status(0).path("nodes").findValuesAsText("rack"));
      step("scaled up");

      pods.stopClients();
      pods.await(
          "the last asks",
          () ->
              lines(pods, 4, LoadedPod.LEFT).size() + lines(pods, 4, LoadedPod.FAILED).size()
                  >= (4 + RESTARTS) * LoadedPod.CLIENTS);
      assertEquals(List.of(), lines(pods, 4, LoadedPod.FAILED));
      assertEquals(List.of(), lines(pods, 4, "stops although"));
      pods.terminate(0, 1, 2, 3);
      step("all down");

      int found = lines(pods, 4, LoadedPod.FOUND).size();
      pods.start(0, 1, 2, 3);
      pods.awaitReady(0, 1, 2, 3);
      pods.await(
          "all balances",
          () -> lines(pods, 4, LoadedPod.FOUND).size() == found + 4 * LoadedPod.CLIENTS);
      pods.await("a healthy store", () -> isSettled(pods.status(3), 4));
      step("all up, with " + assertBalancesWereKept(pods) + " deposits");
    }
  }

  private static void step(String what) {
    System.out.println(LocalTime.now().withNano(0) + " " + what);
  }

  private static boolean isSettled(JsonNode status, int nodes) {
    List<JsonNode> held = status.path("nodes").findValues("holds");
    return held.size() == nodes
        && held.stream().allMatch(shards -> shards.asInt() > 0)
        && status.path("moving").asInt() == 0
        && status.path("problems").isEmpty();
  }

  /** Each run of a pod finds the balances that the run before has left. Returns their sum. */
  private static long assertBalancesWereKept(Pods pods) throws IOException {
    Map<String, Long> balances = new HashMap<>();
    for (String line : lines(pods, 4, "client ")) {
      String[] words = line.substring(line.indexOf("client ")).split(" ");
      assertFalse(line.contains(LoadedPod.FAILED), line);
      long balance = Long.parseLong(words[3]);
      Long left = balances.put(words[2], balance);
      assertTrue(line.contains(LoadedPod.LEFT) || left == null || left == balance, line);
    }
    long sum = balances.values().stream().mapToLong(Long::longValue).sum();
    assertTrue(sum > 0, "no deposit was made");
    return sum;
  }

  private static List<String> lines(Pods pods, int count, String text) throws IOException {
    List<String> found = new ArrayList<>();
    for (int ordinal = 0; ordinal < count; ordinal++) {
      Files.readAllLines(pods.log(ordinal)).stream()
          .filter(line -> line.contains(text))
          .forEach(found::add);
    }
    return found;
  }
}
