package bank;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Plays the kubelet for the pods of the {@link Manifest}. Each is a JVM on a new loopback address,
 * with the manifest's environment, probes and hook. Only the ports, the place of the volumes and
 * the method of discovery differ.
 */
final class Pods implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String TOKEN = "a-token-for-this-test";

  private record Running(Process process, Map<String, String> environment) {}

  private final Manifest manifest = Manifest.read();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Path directory;
  private final Map<Integer, String> addresses = new TreeMap<>();
  private final Map<Integer, Running> running = new TreeMap<>();
  private final int remotingPort;
  private final int managementPort;
  private int lastAddress = 9;

  Pods(Path directory) throws IOException {
    this.directory = directory;
    try (ServerSocket one = new ServerSocket(0);
        ServerSocket other = new ServerSocket(0)) {
      remotingPort = one.getLocalPort();
      managementPort = other.getLocalPort();
    }
  }

  /** Starts pods together, each at an address that none has had. */
  void start(int... ordinals) throws IOException {
    for (int ordinal : ordinals) {
      addresses.put(ordinal, "127.0.0." + ++lastAddress);
    }
    for (int ordinal : ordinals) {
      Map<String, String> environment = environment(ordinal);
      running.put(ordinal, new Running(run(ordinal, command(), environment), environment));
    }
  }

  private Map<String, String> environment(int ordinal) throws IOException {
    Map<String, String> environment =
        manifest.environment(
            Map.of(
                "metadata.name", "bank-" + ordinal,
                "metadata.namespace", "test",
                "metadata.labels['topology.kubernetes.io/zone']", "zone-" + ordinal % 3,
                "status.podIP", addresses.get(ordinal)));
    Path root = directory.resolve("bank-" + ordinal);
    Files.createDirectories(Path.of(root + manifest.mount("data"), "lost+found"));
    Path secret = Files.createDirectories(Path.of(root + manifest.mount("management")));
    Files.writeString(secret.resolve("token"), TOKEN);
    environment.replaceAll((name, value) -> value.startsWith("/") ? root + value : value);
    environment.replace("REMOTING_PORT", "" + remotingPort);
    environment.replace("MANAGEMENT_PORT", "" + managementPort);
    environment.put("PATH", System.getenv("PATH"));
    return environment;
  }

  /** In the place of DNS, the configuration lists the pods that exist now. */
  private List<String> command() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // Short pauses and little compiling, as all pods share this machine.
    command.addAll(List.of("-Xms400m", "-Xmx400m", "-Xmn16m", "-XX:MetaspaceSize=256m"));
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.add("-Dtroupe.sharding.shards=" + Integer.getInteger("shards", 31));
    command.add("-Dpause-millis=" + Long.getLong("pause-millis", 200));
    command.add("-Dpekko.coordinated-shutdown.phases.service-requests-done.timeout=100s");
    command.add("-Dtroupe.management.trust-loopback=off");
    command.add("-Dpekko.discovery.method=config");
    command.add("-Dpekko.management.cluster.bootstrap.contact-point-discovery.effective-name=bank");
    List<String> pods = List.copyOf(addresses.values());
    for (int i = 0; i < pods.size(); i++) {
      command.add("-Dpekko.discovery.config.services.bank.endpoints." + i + ".host=" + pods.get(i));
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(LoadedPod.class.getName());
    return command;
  }

  private Process run(int ordinal, List<String> command, Map<String, String> environment)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(ordinal).toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder.start();
  }

  Path log(int ordinal) {
    return directory.resolve("bank-" + ordinal + ".log");
  }

  /** Waits until the probes of these pods succeed. */
  void awaitReady(int... ordinals) throws Exception {
    for (int ordinal : ordinals) {
      for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
        await("the " + probe + " of pod " + ordinal, () -> probe(ordinal, probe) == 200);
      }
    }
  }

  /** Returns the status of the answer; 0 if the port is closed. */
  int probe(int ordinal, String probe) throws InterruptedException {
    try {
      return get(ordinal, manifest.probe(probe)).statusCode();
    } catch (IOException closed) {
      return 0;
    }
  }

  JsonNode status(int ordinal) throws IOException, InterruptedException {
    return new ObjectMapper().readTree(get(ordinal, "/troupe/status").body());
  }

  private HttpResponse<String> get(int ordinal, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://" + addresses.get(ordinal) + ":" + managementPort + path);
    return http.send(
        HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(30)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Has the clients of all pods end after their next answer. */
  void stopClients() throws IOException {
    for (Running pod : running.values()) {
      pod.process().getOutputStream().write('\n');
      pod.process().getOutputStream().flush();
    }
  }

  /** Deletes a pod: runs its hook, which must succeed, and sends SIGTERM. */
  void delete(int ordinal) throws Exception {
    Process hook = run(ordinal, manifest.preStop(), running.get(ordinal).environment());
    assertTrue(hook.waitFor() == 0, "the stop of pod " + ordinal + " is never safe");
    terminate(ordinal);
  }

  /** Sends SIGTERM without the hook, as a short grace period does, and waits for the end. */
  void terminate(int... ordinals) throws InterruptedException {
    for (int ordinal : ordinals) {
      running.get(ordinal).process().toHandle().destroy();
    }
    for (int ordinal : ordinals) {
      Process process = running.get(ordinal).process();
      assertTrue(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "a pod does not end");
      running.remove(ordinal);
      addresses.remove(ordinal);
    }
  }

  void await(String what, Callable<Boolean> isSo) throws Exception {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!isSo.call()) {
      running.forEach((ordinal, pod) -> assertTrue(pod.process().isAlive(), ordinal + " has ended"));
      assertTrue(System.nanoTime() - end < 0, "waited in vain for " + what);
      TimeUnit.MILLISECONDS.sleep(200);
    }
  }

  @Override
  public void close() {
    running.values().forEach(pod -> pod.process().destroyForcibly().onExit().join());
  }
}
