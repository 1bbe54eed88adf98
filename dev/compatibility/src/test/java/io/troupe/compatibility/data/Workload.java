package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.LoadedCluster.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** The application of a {@link LoadedNode}. Its clients write lines into notebooks. */
enum Workload {
  /** A notebook is an entity. Beside the clients, entities send each other durable messages. */
  ENTITIES {
    @Override
    String settings(Engine engine) {
      return Entities.settings(engine);
    }

    @Override
    BiConsumer<String, String> start(ActorSystem<?> system) {
      Entities.init(system, name -> {});
      Courier.init(system);
      Courier.keepSending(system);
      return (notebook, line) -> Entities.ask(system, notebook, line).toCompletableFuture().join();
    }

    @Override
    void assertStored(Systems nodes, Function<String, List<String>> acknowledged) {
      NODES.forEach(node -> Entities.init(nodes.start(node), name -> {}));
      NODES.forEach(node -> Courier.init(nodes.system(node)));
      for (String notebook : Notebooks.NAMES) {
        assertThat(Systems.get(Entities.ask(nodes.system(1), notebook, "")).lines())
            .as("the lines of %s", notebook)
            .doesNotHaveDuplicates()
            .containsAll(acknowledged.apply(notebook));
      }
      Courier.assertAllArrives(nodes.system(1));
    }
  },

  /** The nodes have no store. A line is a key in a group, and the key of a register. */
  GROUPS {
    @Override
    String settings(Engine engine) {
      return Groups.SETTINGS;
    }

    @Override
    BiConsumer<String, String> start(ActorSystem<?> system) {
      Groups.Node node = Groups.start(system);
      return (notebook, line) -> Groups.note(node, notebook + line);
    }

    @Override
    void assertStored(Systems nodes, Function<String, List<String>> acknowledged) {
      Groups.Node first = NODES.stream().map(it -> Groups.start(nodes, it)).toList().getFirst();
      for (String notebook : Notebooks.NAMES) {
        assertThat(acknowledged.apply(notebook))
            .isNotEmpty()
            .allMatch(line -> Groups.hasNoted(first, notebook + line));
      }
    }
  };

  abstract String settings(Engine engine);

  /**
   * Returns what writes a line into a notebook. It blocks until that is acknowledged, or throws.
   */
  abstract BiConsumer<String, String> start(ActorSystem<?> system);

  /**
   * Starts the nodes, and reads everything back.
   *
   * @param acknowledged gives the lines of a notebook
   */
  abstract void assertStored(Systems nodes, Function<String, List<String>> acknowledged);
}
