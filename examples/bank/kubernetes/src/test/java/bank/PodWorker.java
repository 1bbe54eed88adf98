package bank;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Does for one pod what the kubelet does: starts its container, probes it, restarts it, and stops
 * it with its hook and grace period. It restarts without a back-off. Thread-safe.
 */
final class PodWorker {
  private static final int MAX_RESTARTS = 3;

  private final ControlPlane api;
  private final Sandbox sandbox;
  private final String name;
  private final String uid;
  private final JsonNode container;
  private volatile JsonNode pod;
  private volatile Process process;
  private volatile boolean isLost;
  private volatile int restarts;
  private volatile boolean wasKilled;

  PodWorker(ControlPlane api, Sandbox sandbox, JsonNode pod) throws Exception {
    this.api = api;
    this.sandbox = sandbox;
    this.pod = pod;
    this.name = pod.at("/metadata/name").asText();
    this.uid = pod.at("/metadata/uid").asText();
    this.container = pod.at("/spec/containers/0");
    this.process = sandbox.start();
  }

  /** Returns when the pod is deleted, or its machine is lost. */
  void run() throws Exception {
    say("starts on " + machine() + " at " + sandbox.address());
    watchContainer();
    while (!isLost && !ControlPlane.isTerminating(pod)) {
      assertTrue(restarts < MAX_RESTARTS, name + " keeps ending: see its log");
      say("restarts after exit code " + process.exitValue());
      process = sandbox.start();
      restarts++;
      watchContainer();
    }
    say("has ended");
    tell(
        "DELETE",
        "",
        """
        {"gracePeriodSeconds": 0, "preconditions": {"uid": "%s"}}\
        """
            .formatted(uid));
  }

  void update(JsonNode pod) {
    this.pod = pod;
  }

  /** Kills the container, and tells Kubernetes nothing. */
  void lose() {
    isLost = true;
    process.destroyForcibly();
  }

  String name() {
    return name;
  }

  String machine() {
    return pod.at("/spec/nodeName").asText();
  }

  Process process() {
    return process;
  }

  int restarts() {
    return restarts;
  }

  /** Returns whether a grace period has run out. */
  boolean wasKilled() {
    return wasKilled;
  }

  List<Integer> ports() throws Exception {
    return sandbox.ports();
  }

  String exec(String line) throws Exception {
    return sandbox.exec(line);
  }

  /** Returns a page of the port that is probed; empty if there is an error. */
  Optional<String> get(String path) throws Exception {
    return sandbox.get(container.at("/readinessProbe/httpGet"), path, 30);
  }

  private void watchContainer() throws Exception {
    report(false);
    Probe startup = new Probe("startupProbe");
    Probe liveness = new Probe("livenessProbe");
    Probe readiness = new Probe("readinessProbe");
    while (!process.waitFor(100, TimeUnit.MILLISECONDS)) {
      Probe life = startup.passes ? liveness : startup;
      life.runIfDue();
      if (ControlPlane.isTerminating(pod)) {
        say("is deleted");
        stop(pod.at("/metadata/deletionGracePeriodSeconds").asInt(), readiness);
      } else if (life.hasFailed()) {
        say("is not alive");
        int ofPod = pod.at("/spec/terminationGracePeriodSeconds").asInt();
        stop(life.spec.path("terminationGracePeriodSeconds").asInt(ofPod), readiness);
      } else if (startup.passes) {
        reportChange(readiness);
      }
    }
  }

  /** The hook and the shutdown share the grace period. */
  private void stop(int graceSeconds, Probe readiness) throws Exception {
    Instant end = Instant.now().plusSeconds(graceSeconds);
    List<String> hook = new ArrayList<>();
    container.at("/lifecycle/preStop/exec/command").forEach(word -> hook.add(word.asText()));
    if (!hook.isEmpty()) {
      awaitOrKill(sandbox.start(hook), end, readiness);
    }
    process.toHandle().destroy();
    awaitOrKill(process, end, readiness);
  }

  private void awaitOrKill(Process awaited, Instant end, Probe readiness) throws Exception {
    while (!awaited.waitFor(100, TimeUnit.MILLISECONDS)) {
      if (Instant.now().isAfter(end)) {
        wasKilled = true;
        awaited.destroyForcibly();
      } else {
        reportChange(readiness);
      }
    }
  }

  private void reportChange(Probe readiness) throws Exception {
    boolean before = readiness.passes;
    readiness.runIfDue();
    if (readiness.passes != before) {
      say(readiness.passes ? "is ready" : "is not ready");
      report(readiness.passes);
    }
  }

  private void report(boolean isReady) throws Exception {
    tell(
        "PATCH",
        "/status",
        """
        {"metadata": {"uid": "%s"}, "status": {"phase": "Running", "podIP": "%s",
         "conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}]}}\
        """
            .formatted(uid, sandbox.address(), isReady ? "True" : "False", Instant.now()));
  }

  private void tell(String method, String part, String json) throws Exception {
    if (!isLost) {
      api.change(method, ControlPlane.PODS + name + part, json);
    }
  }

  private void say(String what) {
    System.out.printf("%tT %s %s%n", LocalTime.now(), name, what);
  }

  /** One probe of one run of the container. The API server has filled in its defaults. */
  private final class Probe {
    final JsonNode spec;
    boolean passes;
    private Instant due;
    private int failures;

    Probe(String kind) {
      spec = container.required(kind);
      due = Instant.now().plusSeconds(spec.path("initialDelaySeconds").asInt());
    }

    void runIfDue() throws Exception {
      if (Instant.now().isBefore(due)) {
        return;
      }
      due = Instant.now().plusSeconds(spec.path("periodSeconds").asInt());
      JsonNode action = spec.required("httpGet");
      int timeout = spec.path("timeoutSeconds").asInt();
      boolean isGood = sandbox.get(action, action.path("path").asText(), timeout).isPresent();
      failures = isGood ? 0 : failures + 1;
      passes = isGood || (passes && !hasFailed());
    }

    boolean hasFailed() {
      return failures >= spec.path("failureThreshold").asInt();
    }
  }
}
