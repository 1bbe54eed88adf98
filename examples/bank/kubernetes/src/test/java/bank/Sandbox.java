package bank;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;

/**
 * Stands in for a container runtime, for one pod. A directory is its root, with links to its
 * volumes. Its programs are those of the {@link Image}. A loopback address is its whole network.
 */
final class Sandbox {
  private static final String ZONE = "topology.kubernetes.io/zone";

  /**
   * Short pauses, little compiling, few shards and a long lease, as all pods share this machine.
   */
  private static final String OPTIONS =
      """
      -Xms400m -Xmx400m -Xmn16m -XX:MetaspaceSize=256m -XX:TieredStopAtLevel=1
      -Dtroupe.sharding.shards=7
      -Dpekko.coordinated-shutdown.phases.service-requests-done.timeout=30s
      -Dtroupe.gateway.lease=3s -Dtroupe.gateway.beat-interval=500ms
      -Dlogback.configurationFile=logback-pod.xml
      """;

  private final Programs programs;
  private final Path root;
  private final Path log;
  private final String address;
  private final JsonNode container;
  private final Image image = Image.get();
  private final Map<String, String> environment = new HashMap<>();

  Sandbox(Programs programs, ControlPlane api, JsonNode pod, String address, String jvmOptions)
      throws Exception {
    this.programs = programs;
    this.address = address;
    this.root = programs.file("pods/" + address);
    this.log = programs.file(pod.at("/metadata/name").asText() + ".log");
    this.container = pod.at("/spec/containers/0");
    mountVolumes(api, pod);
    readEnvironment(api, pod);
    environment.put("JAVA_TOOL_OPTIONS", jvmOptions);
  }

  String address() {
    return address;
  }

  /** Returns the TCP ports that listen at this address, sorted. */
  List<Integer> ports() throws IOException {
    int bits =
        ByteBuffer.wrap(InetAddress.getByName(address).getAddress())
            .order(ByteOrder.nativeOrder())
            .getInt();
    Pattern listening = Pattern.compile("%08X:(\\w{4}) 0+:0000 0A".formatted(bits));
    List<Integer> ports = new ArrayList<>();
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        listening
            .matcher(line)
            .results()
            .forEach(it -> ports.add(Integer.parseInt(it.group(1), 16)));
      }
    }
    return ports.stream().sorted().toList();
  }

  /** Starts the entry point, with {@link LoadedPod} in the place of {@link Pod}. */
  Process start() throws Exception {
    List<String> command = new ArrayList<>(image.entrypoint());
    command.set(command.indexOf(Pod.class.getName()), LoadedPod.class.getName());
    URI tests = LoadedPod.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    int classPath = command.indexOf("-cp") + 1;
    command.set(classPath, command.get(classPath) + ":" + Path.of(tests));
    command.addAll(1, Programs.words(OPTIONS + System.getProperty("pod.options", "")));
    // Linux shares the CPU among sessions, so a pod that starts does not starve the other pods.
    command.add(0, "setsid");
    return start(command);
  }

  Process start(List<String> command) throws IOException {
    return programs.start(command, environment, log);
  }

  /** Runs a program of the image as {@code kubectl exec} does, and returns its output. */
  String exec(String line) throws Exception {
    return programs.run(
        Programs.words(image.root() + "/usr/local/bin/" + rooted(line)), environment);
  }

  /** Returns the body of the answer to a probe's {@code httpGet}; empty if that fails. */
  Optional<String> get(JsonNode action, String path, int timeoutSeconds) throws Exception {
    JsonNode port =
        ControlPlane.find(container.path("ports"), "name", action.path("port").asText());
    String url = action.path("scheme").asText() + "://" + address + ":" + port.get("containerPort");
    URLConnection connection = URI.create(url + path).toURL().openConnection(Proxy.NO_PROXY);
    if (connection instanceof HttpsURLConnection https) {
      // The kubelet checks no name, and shows no certificate.
      https.setSSLSocketFactory(programs.trusting("bank").getSocketFactory());
      https.setHostnameVerifier((host, session) -> true);
    }
    connection.setConnectTimeout(timeoutSeconds * 1000);
    connection.setReadTimeout(timeoutSeconds * 1000);
    connection.setRequestProperty("Connection", "close");
    try (InputStream body = connection.getInputStream()) {
      return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException failed) {
      return Optional.empty();
    }
  }

  private void mountVolumes(ControlPlane api, JsonNode pod) throws Exception {
    for (JsonNode mount : container.path("volumeMounts")) {
      String path = mount.path("mountPath").asText();
      JsonNode volume =
          ControlPlane.find(pod.at("/spec/volumes"), "name", mount.path("name").asText());
      if (volume.has("secret")) {
        Path directory = Files.createDirectories(Path.of(rooted(path)));
        for (var file : secret(api, volume.at("/secret/secretName")).properties()) {
          Files.write(directory.resolve(file.getKey()), file.getValue().binaryValue());
        }
      } else {
        String name = volume.at("/persistentVolumeClaim/claimName").asText();
        JsonNode claim = api.get(ControlPlane.NAMESPACE + "/persistentvolumeclaims/" + name);
        Image.link(root, path, programs.file(claim.requiredAt("/spec/volumeName").asText()));
      }
    }
  }

  private void readEnvironment(ControlPlane api, JsonNode pod) throws Exception {
    JsonNode machine = api.get("/api/v1/nodes/" + pod.at("/spec/nodeName").asText());
    Map<String, String> fields =
        Map.of(
            "metadata.name",
            pod.at("/metadata/name").asText(),
            "metadata.namespace",
            pod.at("/metadata/namespace").asText(),
            // As in a cluster that copies this label from the machine to the pod.
            "metadata.labels['" + ZONE + "']",
            machine.at("/metadata/labels").path(ZONE).asText(),
            "status.podIP",
            address);
    for (JsonNode variable : container.path("env")) {
      String field = variable.at("/valueFrom/fieldRef/fieldPath").asText();
      JsonNode key = variable.at("/valueFrom/secretKeyRef");
      JsonNode setting = variable.at("/valueFrom/configMapKeyRef");
      String value;
      if (!field.isEmpty()) {
        value = Objects.requireNonNull(fields.get(field), field);
      } else if (!setting.isMissingNode()) {
        JsonNode map =
            api.get(ControlPlane.NAMESPACE + "/configmaps/" + setting.path("name").asText());
        if (map.isMissingNode() && setting.path("optional").asBoolean()) {
          continue;
        }
        value = map.path("data").required(setting.path("key").asText()).asText();
      } else if (!key.isMissingNode()) {
        JsonNode data = secret(api, key.path("name")).required(key.path("key").asText());
        value = new String(data.binaryValue(), StandardCharsets.UTF_8);
      } else {
        value = rooted(variable.path("value").asText()).replace("0.0.0.0", address);
        for (var earlier : environment.entrySet()) {
          value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
        }
      }
      environment.put(variable.path("name").asText(), value);
    }
  }

  private static JsonNode secret(ControlPlane api, JsonNode name) throws Exception {
    return api.get(ControlPlane.NAMESPACE + "/secrets/" + name.asText()).required("data");
  }

  private String rooted(String text) {
    return Image.rooted(root, text);
  }
}
