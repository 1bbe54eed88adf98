package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/** Gives each test a Kubernetes of its own, and the steps and checks that the tests share. */
abstract class Stories {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  Programs programs;
  ControlPlane api;
  Machines machines;

  @BeforeEach
  void startKubernetes(TestInfo test) throws Exception {
    Path runs = Files.createDirectories(Path.of("target/kubernetes/stories").toAbsolutePath());
    programs = new Programs(Files.createTempDirectory(runs, ""));
    System.out.println(test.getDisplayName() + " has its logs in " + programs.file(""));
    Files.createSymbolicLink(programs.file("kubernetes"), Path.of("kubernetes").toRealPath());
    api = new ControlPlane(programs);
    machines = new Machines(programs, api);
    machines.addVolumes(5);
    api.kubectl("create secret generic bank-management --from-literal=token=" + UUID.randomUUID());
  }

  @AfterEach
  void stopKubernetes() {
    if (machines != null) {
      machines.close();
    }
    programs.close();
  }

  /** A kill costs the plain asks that are in progress, so stories with a kill use keys. */
  void askWithKeys() {
    machines.setJvmOptions("-D" + LoadedPod.KEYS + "=true");
  }

  void applyOn(int machineCount) throws Exception {
    machines.add(machineCount);
    api.kubectl("apply -f kubernetes/bank.yaml");
    beginStore();
    awaitSettled(3);
  }

  /** Runs the command of the manual, once all three pods wait for it. */
  void beginStore() throws Exception {
    awaitWaitingPods();
    worker("bank-0").exec("troupe init");
  }

  void awaitWaitingPods() throws Exception {
    await("three pods", () -> running().size() == 3);
    for (PodWorker pod : running()) {
      await(pod.name() + " to wait", () -> Files.readString(log(pod)).contains("run `troupe init`"));
      assertTrue(pod.get("/alive").isPresent());
      assertTrue(pod.get("/ready").isEmpty());
    }
  }

  /** Waits until so many pods are up to date and ready, share all shards, and serve. */
  void awaitSettled(int count) throws Exception {
    await(count + " pods that are up to date", () -> isRolledOut(count));
    await("three replicas of each shard, on " + count + " pods", () -> areShardsSpread(count));
    awaitDeposits();
  }

  private boolean isRolledOut(int count) throws Exception {
    JsonNode set = api.get("/apis/apps/v1/namespaces/default/statefulsets/bank");
    return set.at("/status/observedGeneration").equals(set.at("/metadata/generation"))
        && Stream.of("replicas", "readyReplicas", "updatedReplicas")
            .allMatch(field -> set.path("status").path(field).asInt() == count);
  }

  private boolean areShardsSpread(int count) throws Exception {
    JsonNode status = status();
    Set<String> holders = new HashSet<>();
    status.path("table").forEach(row -> row.path("nodes").forEach(it -> holders.add(it.asText())));
    return holders.size() == count
        && running().stream().allMatch(pod -> holders.contains(pod.name()))
        && status.path("table").findValues("nodes").stream().allMatch(nodes -> nodes.size() == 3)
        && status.path("moving").asInt() == 0
        && status.path("problems").isEmpty();
  }

  /** Returns the store's status, and keeps the latest beside the logs. */
  JsonNode status() throws Exception {
    String status = worker("bank-0").get("/troupe/status").orElse("{}");
    Files.writeString(programs.file("status.json"), status);
    return ControlPlane.JSON.readTree(status);
  }

  /** Waits for a new deposit of each client that runs, so that no earlier ask can still fail. */
  void awaitDeposits() throws Exception {
    long deposits = 0;
    for (PodWorker pod : running()) {
      ClientLog before = clients(pod);
      await("deposits of " + pod.name(), () -> clients(pod).isAheadOf(before));
      deposits += clients(pod).deposits();
    }
    System.out.printf("%tT %d deposits, and no failed ask%n", LocalTime.now(), deposits);
  }

  /** Ends the clients of the pods that run now. */
  void stopClients() throws Exception {
    for (PodWorker pod : running()) {
      pod.process().getOutputStream().write('\n');
      pod.process().getOutputStream().flush();
      await("the last asks of " + pod.name(), () -> clients(pod).haveAllLeft());
    }
  }

  /** Checks that so many pods have started, and that none was restarted, killed or still needed. */
  void assertOrderly(int starts) throws IOException {
    assertEquals(starts, machines.workers().size());
    for (PodWorker pod : machines.workers()) {
      assertEquals(0, pod.restarts(), "restarts of " + pod.name());
      assertFalse(pod.wasKilled(), pod.name() + " was killed");
      assertFalse(
          Files.readString(log(pod)).contains("stops although"), pod.name() + " was needed");
    }
  }

  void awaitUnschedulable(String name) throws Exception {
    await(
        "the scheduler to refuse " + name,
        () -> pod(name).findValuesAsText("reason").contains("Unschedulable"));
  }

  /** Waits for a condition, and fails as soon as an ask has failed or a balance is wrong. */
  void await(String what, Callable<Boolean> isSo) throws Exception {
    Instant end = Instant.now().plus(TIMEOUT);
    while (true) {
      boolean isDone = isSo.call();
      machines.check();
      for (PodWorker pod : machines.workers()) {
        clients(pod);
      }
      if (isDone) {
        return;
      }
      assertTrue(Instant.now().isBefore(end), "waited in vain for " + what);
      TimeUnit.MILLISECONDS.sleep(500);
    }
  }

  JsonNode pod(String name) throws Exception {
    return api.get(ControlPlane.PODS + name);
  }

  List<PodWorker> running() {
    return machines.workers().stream().filter(pod -> pod.process().isAlive()).toList();
  }

  PodWorker worker(String name) {
    return running().stream()
        .filter(pod -> pod.name().equals(name))
        .findAny()
        .orElseThrow(() -> new AssertionError(name + " does not run"));
  }

  private ClientLog clients(PodWorker pod) throws IOException {
    return new ClientLog(log(pod));
  }

  private Path log(PodWorker pod) {
    return programs.file(pod.name() + ".log");
  }
}
