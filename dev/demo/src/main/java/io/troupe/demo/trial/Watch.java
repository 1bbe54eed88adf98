package io.troupe.demo.trial;

import io.troupe.cli.console.Screen;
import io.troupe.testkit.multijvm.TrialFailure;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** Keeps a cluster running under load, with a page that shows it and can kill its nodes. */
public final class Watch {
  private final Screen screen;
  private final Path directory = TrialDirectory.create("watch");
  private final WatchedCluster cluster;
  private volatile boolean isEnding;
  private volatile boolean keepsLogs;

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
   * @throws TrialFailure if the nodes do not start; their logs are kept
   */
  public void run() throws InterruptedException {
    screen.say("Four nodes on this machine, one JVM each; data and logs in " + directory);
    Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp, "clean-up"));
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
    } catch (TrialFailure failure) {
      if (!isEnding) { // else Ctrl-C has ended the nodes while they started
        keepsLogs = true;
        throw failure;
      }
    }
  }

  private void cleanUp() {
    isEnding = true;
    cluster.close();
    if (!keepsLogs) {
      TrialDirectory.delete(directory);
    }
  }
}
