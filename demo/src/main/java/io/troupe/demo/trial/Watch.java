package io.troupe.demo.trial;

import io.troupe.cli.console.Screen;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** Keeps a cluster running under load, with a page that shows it and can kill its nodes. */
public final class Watch {
  private final Screen screen;
  private final Path directory = TrialDirectory.create("watch");
  private final WatchedCluster cluster;

  /**
   * Makes the cluster in a fresh directory.
   *
   * @param home where {@code conf/} is
   */
  public Watch(Screen screen, Path home) {
    this.screen = screen;
    this.cluster = new WatchedCluster(home, directory);
  }

  /**
   * Runs until this JVM ends, and then leaves no process and no file behind.
   *
   * @throws io.troupe.testkit.multijvm.TrialFailure if the nodes do not start; their logs are kept
   */
  public void run() throws InterruptedException {
    screen.say("Four nodes on this machine, one JVM each; data and logs in " + directory);
    Thread cleanUp = new Thread(this::cleanUp, "clean-up");
    Runtime.getRuntime().addShutdownHook(cleanUp);
    try (cluster;
        WatchPage page = new WatchPage(cluster)) {
      screen.begin(() -> "starting three nodes");
      cluster.start();
      screen.end("starting three nodes: up, and under load; the fourth joins now");
      for (String node : WatchedCluster.NODES) {
        screen.say(node + " has its metrics at " + cluster.management(node).resolve("metrics"));
      }
      screen.say("Open " + page.url());
      screen.say(
          "Kill a node there. If it stays away for %d s, its shards move. Ctrl-C ends all."
              .formatted(WatchedCluster.REPLACE_AFTER_SECONDS));
      new CountDownLatch(1).await();
    } finally {
      Runtime.getRuntime().removeShutdownHook(cleanUp);
    }
  }

  private void cleanUp() {
    cluster.close();
    TrialDirectory.delete(directory);
  }
}
