package bank;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The real etcd, API server, controller manager and scheduler, on loopback, with a new certificate
 * and token. They end with their {@link Programs}. Thread-safe.
 */
final class ControlPlane {
  static final ObjectMapper JSON = new ObjectMapper();
  static final String NAMESPACE = "/api/v1/namespaces/default";
  static final String PODS = NAMESPACE + "/pods/";

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String CONTROLLERS =
      "statefulset,disruption,serviceaccount,persistentvolume-binder,nodelifecycle,"
          + "taint-eviction-controller,podgc";

  private final Path binaries = Path.of(System.getProperty("kubernetes.bin", "")).toAbsolutePath();
  private final String token = UUID.randomUUID().toString();
  private final Programs programs;
  private final String server;
  private final HttpClient http;

  ControlPlane(Programs programs) throws Exception {
    this.programs = programs;
    int[] ports = freePorts();
    server = "https://127.0.0.1:" + ports[0];
    programs.makeCertificate("api", "IP:127.0.0.1");
    http = HttpClient.newBuilder().sslContext(programs.trusting("api")).build();
    Files.writeString(programs.file("tokens.csv"), token + ",test,test,system:masters\n");
    Files.writeString(
        programs.file("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        clusters: [{ name: test, cluster: { server: "%s", certificate-authority: api.crt } }]
        users: [{ name: test, user: { token: "%s" } }]
        contexts: [{ name: test, context: { cluster: test, user: test, namespace: default } }]
        current-context: test
        """
            .formatted(server, token));
    String etcd = "http://127.0.0.1:" + ports[1];
    start(
        "etcd",
        """
        --data-dir etcd --unsafe-no-fsync --listen-client-urls %1$s --advertise-client-urls %1$s
        --listen-peer-urls %2$s --initial-advertise-peer-urls %2$s --initial-cluster default=%2$s\
        """
            .formatted(etcd, "http://127.0.0.1:" + ports[2]));
    start(
        "kube-apiserver",
        """
        --etcd-servers %s --secure-port %d --bind-address 127.0.0.1 --advertise-address 127.0.0.1
        --endpoint-reconciler-type none --service-cluster-ip-range 10.0.0.0/24
        --tls-cert-file api.crt --tls-private-key-file api.key
        --token-auth-file tokens.csv --authorization-mode RBAC --service-account-issuer %s
        --service-account-key-file api.crt --service-account-signing-key-file api.key\
        """
            .formatted(etcd, ports[0], server));
    awaitAnswer("/readyz");
    String client = "--kubeconfig kubeconfig --secure-port 0 --leader-elect=false";
    start("kube-scheduler", client);
    start(
        "kube-controller-manager",
        """
        %s --controllers %s --use-service-account-credentials --flex-volume-plugin-dir plugins
        --node-monitor-period 1s --node-monitor-grace-period 15s\
        """
            .formatted(client, CONTROLLERS));
    awaitAnswer(NAMESPACE + "/serviceaccounts/default");
    kubectl("label namespace default pod-security.kubernetes.io/enforce=restricted");
  }

  /** Returns the output of kubectl, which must succeed. */
  String kubectl(String arguments) throws Exception {
    return programs.run(command("kubectl", "--kubeconfig kubeconfig " + arguments), Map.of());
  }

  /** Returns an object; a missing node if there is none. */
  JsonNode get(String path) throws Exception {
    HttpResponse<String> answer = send("GET", path, "");
    assertTrue(Set.of(200, 404).contains(answer.statusCode()), answer.body());
    return answer.statusCode() == 200 ? JSON.readTree(answer.body()) : JSON.missingNode();
  }

  /** Sends a request that must succeed. */
  void change(String method, String path, String json) throws Exception {
    HttpResponse<String> answer = send(method, path, json);
    assertTrue(answer.statusCode() < 300, answer.body());
  }

  HttpResponse<String> send(String method, String path, String json) throws Exception {
    String type = method.equals("PATCH") ? "strategic-merge-patch+json" : "json";
    return http.send(
        HttpRequest.newBuilder(URI.create(server + path))
            .method(method, HttpRequest.BodyPublishers.ofString(json))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/" + type)
            .timeout(TIMEOUT)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the element of a list whose field has a value; a missing node if there is none. */
  static JsonNode find(JsonNode list, String field, String value) {
    for (JsonNode element : list) {
      if (element.path(field).asText().equals(value)) {
        return element;
      }
    }
    return JSON.missingNode();
  }

  static boolean isReady(JsonNode pod) {
    return find(pod.at("/status/conditions"), "type", "Ready")
        .path("status")
        .asText()
        .equals("True");
  }

  static boolean isTerminating(JsonNode pod) {
    return pod.path("metadata").has("deletionTimestamp");
  }

  private void start(String program, String arguments) throws IOException {
    programs.start(command(program, arguments), Map.of(), programs.file(program + ".log"));
  }

  private List<String> command(String program, String arguments) {
    Path file = binaries.resolve(program);
    assertTrue(
        Files.isExecutable(file), file + " is missing: name its directory with -Dkubernetes.bin");
    return Stream.concat(Stream.of(file.toString()), Programs.words(arguments).stream()).toList();
  }

  private void awaitAnswer(String path) throws Exception {
    Instant end = Instant.now().plus(TIMEOUT);
    while (!answers(path)) {
      assertTrue(Instant.now().isBefore(end), "no " + path + ": see " + programs.file("*.log"));
      TimeUnit.MILLISECONDS.sleep(200);
    }
  }

  private boolean answers(String path) throws Exception {
    try {
      return send("GET", path, "").statusCode() == 200;
    } catch (IOException closed) {
      return false;
    }
  }

  private static int[] freePorts() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket a = new ServerSocket(0, 1, loopback);
        ServerSocket b = new ServerSocket(0, 1, loopback);
        ServerSocket c = new ServerSocket(0, 1, loopback)) {
      return new int[] {a.getLocalPort(), b.getLocalPort(), c.getLocalPort()};
    }
  }
}
