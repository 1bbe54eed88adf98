package io.troupe.bench.troupe;

import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.Troupe;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.Table;
import io.troupe.bench.driver.Values;
import io.troupe.protocols.NodeId;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Three processes with replicas of many groups, and a client that writes to all of them. Kills one
 * process after the other, and measures until each group that it led acknowledges a write.
 */
public final class GroupFailover implements AutoCloseable {
  private static final int VALUE_BYTES = 128;
  private static final int WRITERS = 16;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Executor A_MOMENT_LATER =
      CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

  private final JvmGroup nodes;
  private final ActorSystem<Void> client;
  private final List<Group<ByteBuffer, ByteBuffer, ByteBuffer>> groups = new ArrayList<>();
  private final AtomicLongArray acknowledged;

  /** The leader of each group, as far as the client knows. */
  private final AtomicReferenceArray<Optional<NodeId>> leaders;

  private volatile boolean isOver;

  /**
   * Starts them.
   *
   * @param directory for data and logs
   */
  public GroupFailover(Path directory, int count) {
    ClusterSpec spec = ClusterSpec.onFreePorts(directory);
    acknowledged = new AtomicLongArray(count);
    leaders = new AtomicReferenceArray<>(count);
    List<String> options = new ArrayList<>(ClusterSpec.NODE_OPTIONS);
    options.add("-Xmx" + Math.max(512, count / 5) + "m");
    options.add("-D" + GroupsNode.GROUPS + "=" + count);
    nodes = Nodes.inJvms(spec, GroupsNode.class, node -> options);
    client = TroupeNodes.startClient(spec, GroupsNode.settings(count));
    for (int i = 0; i < count; i++) {
      int number = i;
      Group<ByteBuffer, ByteBuffer, ByteBuffer> group =
          Troupe.get(client).call(ManyGroups.group(i));
      group.watchLeader(now -> leaders.set(number, now.leader()));
      groups.add(group);
    }
  }

  /**
   * Prints what it measures; returns whether no acknowledged write is missing.
   *
   * @param asked how many of the groups of a killed node are waited for, at most
   */
  public boolean run(int kills, int asked) {
    awaitSpread();
    for (int writer = 0; writer < WRITERS; writer++) {
      keepWriting(writer % groups.size());
    }
    Table table =
        new Table()
            .column("kill")
            .column("groups that the node led", "%,d")
            .column("asked", "%,d")
            .column("until they answered: median, ms", "%,d")
            .column("99 %, ms", "%,d")
            .column("all, ms", "%,d")
            .column("most taken by one node", "%,d");
    for (int number = 0; number < kills; number++) {
      JvmProcess victim = nodes.members().get(number % ClusterSpec.NODES);
      int[] led = IntStream.range(0, groups.size()).filter(i -> leads(victim.name(), i)).toArray();
      List<Long> millis = kill(victim, led, Math.min(asked, led.length));
      table.print(
          number + 1,
          led.length,
          millis.size(),
          millis.get(millis.size() / 2),
          millis.get(millis.size() * 99 / 100),
          millis.get(millis.size() - 1),
          mostTaken(led));
      victim.start();
      awaitSpread();
    }
    isOver = true;
    long missing = missing();
    System.out.printf(
        "%nOf %,d acknowledged writes %,d are missing.%n",
        IntStream.range(0, groups.size()).mapToLong(acknowledged::get).sum(), missing);
    return missing == 0;
  }

  /** Waits until each group has answered from the node that is to lead it. */
  private void awaitSpread() {
    Waiting.until(
        "each node leads a third of the groups",
        TIMEOUT,
        () -> {
          CompletableFuture.allOf(
                  misplaced().mapToObj(this::answer).toArray(CompletableFuture[]::new))
              .join();
          long spread = groups.size() - misplaced().count();
          System.err.printf(
              "%,d of %,d groups are led where they shall be\r", spread, groups.size());
          return Optional.of(spread).filter(count -> count == groups.size());
        });
  }

  private IntStream misplaced() {
    return IntStream.range(0, groups.size())
        .filter(i -> !leads("node-" + i % ClusterSpec.NODES, i));
  }

  private boolean leads(String node, int group) {
    return Optional.of(new NodeId(node)).equals(leaders.get(group));
  }

  /** Returns the milliseconds until some of a node's groups, evenly chosen, answered; sorted. */
  private List<Long> kill(JvmProcess victim, int[] led, int asked) {
    victim.kill();
    long killed = System.nanoTime();
    List<CompletableFuture<Long>> answers = new ArrayList<>();
    for (int i = 1; i <= asked; i++) {
      int group = led[(int) ((long) i * led.length / asked) - 1];
      answers.add(answer(group).thenApply(done -> (System.nanoTime() - killed) / 1_000_000));
    }
    return answers.stream().map(CompletableFuture::join).sorted().toList();
  }

  /** Returns how many of these groups the node leads that leads most. */
  private long mostTaken(int[] led) {
    Arrays.stream(led).forEach(group -> answer(group).join());
    return nodes.members().stream()
        .mapToLong(node -> Arrays.stream(led).filter(i -> leads(node.name(), i)).count())
        .max()
        .orElseThrow();
  }

  /** Writes to a group until that is acknowledged. */
  private CompletableFuture<Void> answer(int group) {
    return write(group)
        .thenCompose(
            isWritten ->
                isWritten
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.runAsync(() -> {}, A_MOMENT_LATER)
                        .thenCompose(later -> answer(group)));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the load to end
  private void keepWriting(int group) {
    if (!isOver) {
      write(group)
          .thenRunAsync(() -> keepWriting((group + WRITERS) % groups.size()), A_MOMENT_LATER);
    }
  }

  private CompletableFuture<Boolean> write(int group) {
    return groups
        .get(group)
        .write(ByteBuffer.wrap(Values.encode(group, VALUE_BYTES)))
        .thenApply(
            outcome -> {
              boolean isWritten = outcome instanceof Outcome.Committed;
              if (isWritten) {
                acknowledged.incrementAndGet(group);
              }
              return isWritten;
            })
        .toCompletableFuture();
  }

  private long missing() {
    long missing = 0;
    for (int i = 0; i < groups.size(); i++) {
      long before = acknowledged.get(i);
      missing += Math.max(0, before - ManyGroups.count(groups.get(i), i));
    }
    return missing;
  }

  @Override
  public void close() {
    isOver = true;
    client.terminate();
    nodes.close();
  }
}
