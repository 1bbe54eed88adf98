package bank;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands in for the machines and their kubelets. It registers them, sends their heartbeats, and
 * gives each scheduled pod a {@link PodWorker} and an address that no pod has had. Thread-safe.
 */
final class Machines implements AutoCloseable {
  /** Addresses of this process alone, on which the manifest's ports are free. */
  private static final String NETWORK =
      "127.%d.%d."
          .formatted(
              1 + ProcessHandle.current().pid() / 256 % 250, ProcessHandle.current().pid() % 256);

  private final Programs programs;
  private final ControlPlane api;
  private final ClusterDns dns;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> tasks = new CopyOnWriteArrayList<>();
  private final Set<String> running = ConcurrentHashMap.newKeySet();
  private final Map<String, PodWorker> workersByUid = new ConcurrentHashMap<>();
  private final AtomicInteger added = new AtomicInteger();
  private volatile String jvmOptions = "";

  private interface Task {
    void run() throws Exception;
  }

  Machines(Programs programs, ControlPlane api) throws IOException {
    this.programs = programs;
    this.api = api;
    this.dns = new ClusterDns(programs.file("hosts"));
    repeat(Duration.ofSeconds(3), this::sendHeartbeats);
    repeat(Duration.ofMillis(500), this::followPods);
  }

  /** Adds machines, in three zones. */
  void add(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      int number = added.getAndIncrement();
      api.change(
          "POST",
          "/api/v1/nodes",
          """
          {"metadata": {"name": "machine-%1$d", "labels":
            {"kubernetes.io/hostname": "machine-%1$d", "topology.kubernetes.io/zone": "zone-%2$d"}},
           "status": {"capacity": {"cpu": "8", "memory": "32Gi", "pods": "100"}}}\
          """
              .formatted(number, number % 3));
      running.add("machine-" + number);
    }
    sendHeartbeats();
  }

  /** Adds empty volumes, which any machine can mount. */
  void addVolumes(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      Path volume = Files.createTempDirectory(programs.file(""), "volume-");
      Files.createDirectory(volume.resolve("lost+found"));
      api.change(
          "POST",
          "/api/v1/persistentvolumes",
          """
          {"metadata": {"name": "%s"}, "spec": {"hostPath": {"path": "%s"},
           "capacity": {"storage": "1Ti"}, "accessModes": ["ReadWriteOnce"]}}\
          """
              .formatted(volume.getFileName(), volume));
    }
  }

  /** Sets further options for the pods that start from now on. */
  void setJvmOptions(String options) {
    jvmOptions = options;
  }

  /** Kills the pods of a machine, and ends its heartbeats. */
  synchronized void lose(String machine) {
    running.remove(machine);
    workers().stream().filter(pod -> pod.machine().equals(machine)).forEach(PodWorker::lose);
  }

  /** Returns the workers of all pods that have ever started. */
  List<PodWorker> workers() {
    return List.copyOf(workersByUid.values());
  }

  /** Throws what a task in the background has thrown. */
  void check() throws Exception {
    for (Future<?> task : tasks) {
      if (task.isDone()) {
        task.get();
      }
    }
  }

  private void sendHeartbeats() throws Exception {
    for (String machine : running) {
      api.change(
          "PATCH",
          "/api/v1/nodes/" + machine + "/status",
          """
          {"status": {"conditions":
            [{"type": "Ready", "status": "True", "lastHeartbeatTime": "%s"}]}}\
          """
              .formatted(Instant.now()));
    }
  }

  private synchronized void followPods() throws Exception {
    JsonNode pods = api.get(ControlPlane.PODS).path("items");
    dns.update(api.get(ControlPlane.NAMESPACE + "/services").path("items"), pods);
    for (JsonNode pod : pods) {
      String uid = pod.at("/metadata/uid").asText();
      if (workersByUid.containsKey(uid)) {
        workersByUid.get(uid).update(pod);
      } else if (running.contains(pod.at("/spec/nodeName").asText())) {
        String address = NETWORK + (10 + workersByUid.size());
        String options = dns.jvmOptions() + " " + jvmOptions;
        PodWorker worker =
            new PodWorker(api, new Sandbox(programs, api, pod, address, options), pod);
        workersByUid.put(uid, worker);
        start(worker::run);
      }
    }
  }

  private void repeat(Duration pause, Task task) {
    start(
        () -> {
          while (!threads.isShutdown()) {
            task.run();
            TimeUnit.MILLISECONDS.sleep(pause.toMillis());
          }
        });
  }

  private void start(Task task) {
    tasks.add(
        threads.submit(
            () -> {
              task.run();
              return task;
            }));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    running.forEach(this::lose);
    dns.close();
  }
}
