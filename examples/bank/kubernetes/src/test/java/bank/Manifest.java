package bank;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.Yaml;

/** The container of the StatefulSet in {@code bank.yaml}. */
record Manifest(JsonNode container) {
  static Manifest read() throws IOException {
    for (Object document : new Yaml().loadAll(Files.readString(Path.of("kubernetes/bank.yaml")))) {
      JsonNode object = new ObjectMapper().valueToTree(document);
      if (object.path("kind").asText().equals("StatefulSet")) {
        return new Manifest(object.at("/spec/template/spec/containers/0"));
      }
    }
    throw new IllegalStateException("bank.yaml has no StatefulSet");
  }

  /**
   * Returns the environment of a pod.
   *
   * @param fields the pod's fields, by their paths
   */
  Map<String, String> environment(Map<String, String> fields) {
    Map<String, String> variables = new HashMap<>();
    for (JsonNode variable : container.path("env")) {
      String field = variable.at("/valueFrom/fieldRef/fieldPath").asText();
      variables.put(
          variable.path("name").asText(),
          field.isEmpty()
              ? variable.path("value").asText()
              : Objects.requireNonNull(fields.get(field), field));
    }
    return variables;
  }

  /** Returns the path at which a volume is mounted. */
  String mount(String volume) {
    for (JsonNode mount : container.path("volumeMounts")) {
      if (mount.path("name").asText().equals(volume)) {
        return mount.path("mountPath").asText();
      }
    }
    throw new IllegalStateException("the volume " + volume + " is not mounted");
  }

  String probe(String name) {
    return container.path(name).at("/httpGet/path").asText();
  }

  List<String> preStop() {
    List<String> command = new ArrayList<>();
    container.at("/lifecycle/preStop/exec/command").forEach(word -> command.add(word.asText()));
    return command;
  }
}
