package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Any set of volumes is missing for a while and returns, while nodes crash and are cut off. With
 * {@code bootstrap = command} there is never a second store, an empty answer or a lost write (I88).
 */
class BootstrapSimulationTest extends BootstrapSteps {
  private final List<String> acknowledged = new ArrayList<>();
  private RandomGenerator random;
  private long foundedMillis;
  private int writes;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("ci")
  @OwnWorld
  void the_store_is_whole_when_its_volumes_return(long seed) {
    ActorSimulations.MISSING_VOLUMES.run(seed);
  }

  StoreWorld withMissingVolumes(long seed, Optional<Appendable> trace) {
    random = new Seed(seed).stream("bootstrap");
    int nodes = List.of(3, 3, 4, 6).get(random.nextInt(4));
    int founders = List.of(1, 3, nodes).get(random.nextInt(3));
    String settings =
        BY_COMMAND
            + (random.nextBoolean() ? SEEDS : DISCOVERY)
            + "troupe.sharding { replace-lost-disk-after = 25s, founding-nodes = %s }"
                .formatted(IntStream.rangeClosed(1, founders).mapToObj(it -> "n" + it).toList());
    return newWorld(nodes, settings, trace, this::strike);
  }

  private void strike() {
    requireDone(world.admin(anyNode()).init());
    awaitHolders(world.nodes().size());
    foundedMillis = world.store(0).ring().client().newestState().getFoundedMillis();
    work(2);
    for (int outage = 0; outage < 2; outage++) {
      boolean areAllMissing = random.nextInt(3) == 0;
      List<Integer> missing =
          shuffled().filter(node -> areAllMissing || random.nextBoolean()).toList();
      if (random.nextBoolean()) {
        shuffled().forEach(world::kill);
      }
      missing.forEach(node -> inTurn(() -> unmount(node)));
      shuffled().forEach(node -> inTurn(world.node(node)::restart));
      Runnable mend = random.nextInt(3) == 0 ? world.cutOff(anyNode()) : () -> {};
      work(random.nextInt(45));
      mend.run();
      shuffled().filter(missing::contains).forEach(node -> inTurn(() -> mount(node)));
      recover();
    }
    assertThat(acknowledged).isNotEmpty().allMatch(id -> world.get(read(anyNode(), id)));
  }

  private void inTurn(Runnable step) {
    step.run();
    work(random.nextInt(3) == 0 ? random.nextInt(6) : 0);
  }

  /** Each second, some node writes, and some node reads an id whose write was acknowledged. */
  private void work(int seconds) {
    for (int second = 0; second < seconds; second++) {
      if (!running().isEmpty()) {
        String next = "id-" + writes++;
        write(anyNode(), next).thenRunAsync(() -> acknowledged.add(next), Runnable::run);
        if (!acknowledged.isEmpty()) {
          requireWritten(acknowledged.get(random.nextInt(acknowledged.size())));
        }
      }
      world.pass(Duration.ofSeconds(1));
      for (int node : running()) {
        long own = world.store(node).ring().client().newestState().getFoundedMillis();
        assertThat(own).as("I88: the store of n%d", node + 1).isIn(0L, foundedMillis);
      }
    }
  }

  private void requireWritten(String id) {
    var unused =
        read(anyNode(), id)
            .thenAccept(isFound -> {
              if (!isFound) {
                world.fail("I88", id + " was written, and is answered as empty");
              }
            });
  }

  /**
   * A volume that returns after the store has filled its node is stale. The operator then follows
   * the advice of health. Downing ends the members of a Pekko Cluster that was left over.
   */
  private void recover() {
    for (int second = 0; !world.complaints().isEmpty() || !world.pekko().isOneCluster(); second++) {
      assertThat(second).as("%s %s", world.complaints(), world.pekko().clusters()).isLessThan(180);
      work(1);
      if (second % 10 == 9) {
        String advice = world.complaints().toString();
        world.nodes().stream()
            .filter(node -> advice.contains("run `troupe nodes replace " + node + "`"))
            .forEach(node -> world.admin(anyNode()).replace(node));
        Map<NodeId, Integer> clusters = world.pekko().clusters();
        int newest = Collections.max(clusters.values());
        all()
            .filter(node ->
                List.of(0, newest).stream()
                    .noneMatch(clusters.get(world.nodes().get(node))::equals))
            .forEach(world::restart);
      }
    }
  }

  private int anyNode() {
    return running().get(random.nextInt(running().size()));
  }

  private Stream<Integer> shuffled() {
    List<Integer> nodes = new ArrayList<>(all().boxed().toList());
    Collections.shuffle(nodes, new Random(random.nextLong()));
    return nodes.stream();
  }
}
