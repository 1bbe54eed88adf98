package io.troupe.sharding;

import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/** {@link TestCluster}s whose persistent actors use the replicated store. */
final class Clusters {

  /** Settings of a node that stores nothing. */
  static final String GUEST = "troupe.node-id = \"\"\n";

  /** Settings of nodes that are named after their addresses. The seed nodes found the store. */
  static final String UNNAMED = GUEST + "troupe.sharding.founding-nodes = []\n";

  private static final String SETTINGS =
      """
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      pekko.actor.testkit.typed.filter-leeway = 30s
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      """;

  private Clusters() {}

  static TestCluster.Builder describe(Path directory, int size, String settings) {
    return TestCluster.in(directory).size(size).settings(SETTINGS).settings(settings);
  }

  /** Starts the nodes. The store starts on a node when it is first used there. */
  static TestCluster start(Path directory, int size, String settings) {
    return describe(directory, size, settings).start();
  }

  /** Starts nodes that all run {@link Account}s, as do those that are started later. */
  static TestCluster withAccounts(Path directory, int size, String settings) {
    return describe(directory, size, settings).onStart(Accounts::init).start();
  }

  /** Waits for a change, which must be done. It may take longer than {@link Waiting#PATIENCE}. */
  static <T> T done(CompletionStage<AdminResult<T>> change) {
    AdminResult<T> result = change.toCompletableFuture().join();
    if (result instanceof AdminResult.Done<T> done) {
      return done.value();
    }
    throw new AssertionError(result);
  }
}
