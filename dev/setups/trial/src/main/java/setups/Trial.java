package setups;

import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Checks the service on three nodes, kills one, and checks the service again. */
public final class Trial {
  private Trial() {}

  public static void main(String[] args) {
    run(node -> {});
  }

  /** Runs the trial in the working directory, with a further step on each node before the kill. */
  public static void run(Consumer<Service> step) {
    List<Service> nodes = new ArrayList<>();
    SwitchTrial switched = new SwitchTrial();
    try (TestCluster cluster =
        TestCluster.in(Path.of("data").toAbsolutePath())
            .settings(SwitchTrial.SETTINGS)
            .onStart(switched::start)
            .onStart(system -> nodes.add(new Service(system)))
            .start()) {
      nodes.get(0).check(1);
      switched.check(cluster.system("node-1"));
      nodes.forEach(step);
      cluster.kill("node-1");
      nodes.get(1).check(2);
    }
  }
}
