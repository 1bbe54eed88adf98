package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import io.troupe.simulator.NodeClock;
import io.troupe.simulator.VirtualTime;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.jar.JarFile;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import scala.concurrent.ExecutionContext;

/**
 * An ActorSystem whose actors run in the thread of a simulation and by a simulated clock: the
 * process of one node, from its start to its end.
 */
final class SimulatedSystem {
  /**
   * The class loader of simulated systems. It leaves out what Pekko reads at each start, and a
   * simulation does not need: the manifests of all jars, and most reference files. A system's
   * configuration must have these already. Pekko would only check it against them, which is a
   * quarter of what a short simulation takes.
   *
   * <p>Whoever starts a system must have it as context class loader, or the configuration library
   * reads all reference files anew.
   */
  static final ClassLoader CLASS_LOADER =
      new ClassLoader(SimulatedSystem.class.getClassLoader()) {
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
          if (name.equals(JarFile.MANIFEST_NAME)) {
            return Collections.emptyEnumeration();
          }
          List<URL> all = Collections.list(super.getResources(name));
          if (name.equals("reference.conf")) {
            all.removeIf(file -> OF_PEKKO.matcher(file.getPath()).find());
          }
          return Collections.enumeration(all);
        }
      };

  private static final Pattern OF_PEKKO = Pattern.compile("/pekko-[^/]*[.]jar!");

  private final RunQueue turns;
  private final ActorSystem<Void> system;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final List<Runnable> delayed = new ArrayList<>();
  private Consumer<Runnable> runner = Runnable::run;
  private boolean isPaused;

  /** Starts the system, and returns when it has started. */
  SimulatedSystem(String name, Config config, RunQueue turns, NodeClock clock, Setup... setups) {
    this.turns = turns;
    Executor executor = runnable -> turns.add(() -> take(runnable));
    List<Setup> all = new ArrayList<>(List.of(setups));
    all.add(
        BootstrapSetup.create(config)
            .withClassloader(CLASS_LOADER)
            .withActorRefProvider(AddressedProvider.SELECTION)
            .withDefaultExecutionContext(ExecutionContext.fromExecutor(executor)));
    ActorSystemSetup setup = ActorSystemSetup.create(all.toArray(Setup[]::new));
    // A system that starts waits for its loggers, which are actors: so not in this thread.
    this.system =
        turns.runUntilComplete(() ->
            CompletableFuture.supplyAsync(
                () -> ActorSystem.create(Behaviors.empty(), name, setup),
                start -> new Thread(start, name).start()));
    // How much of this is left varies, since two threads took part.
    turns.runAll();
    ((VirtualScheduler) Adapter.toClassic(system).scheduler()).start(clock);
  }

  ActorSystem<Void> system() {
    return system;
  }

  /** From now on, some turns are overtaken by others, and a few wait for up to 2 ms. */
  void shuffle(RandomGenerator random, VirtualTime time) {
    runner =
        turn -> {
          int percent = random.nextInt(100);
          if (percent < 2) {
            delayed.add(turn);
            time.after(
                random.nextLong(2_000_000),
                () -> {
                  if (delayed.remove(turn)) {
                    turns.add(() -> take(turn));
                  }
                });
          } else if (percent < 30) {
            turns.add(() -> take(turn));
          } else {
            turn.run();
          }
        };
  }

  /** Its actors stop running; what is sent to them waits. */
  void pause() {
    isPaused = true;
  }

  void resume() {
    isPaused = false;
    waiting.forEach(runnable -> turns.add(() -> take(runnable)));
    waiting.clear();
  }

  boolean isPaused() {
    return isPaused;
  }

  /**
   * Stops all actors, so that files are closed and nothing is left in memory. Whoever ends a node
   * that has crashed must first see to it that nobody hears of it any more.
   */
  void end() {
    runner = Runnable::run;
    waiting.addAll(delayed);
    delayed.clear();
    resume();
    turns.runUntilComplete(() -> {
      system.terminate();
      return system.getWhenTerminated().toCompletableFuture();
    });
  }

  private void take(Runnable runnable) {
    if (isPaused) {
      waiting.add(runnable);
    } else {
      runner.accept(runnable);
    }
  }
}
