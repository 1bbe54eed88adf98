package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Codec;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.OldCopies;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.simulator.DiskFault;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import io.troupe.simulator.RandomFaults;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * A group of three real nodes, of which one gets an old copy of its disk back (I76). The copy is
 * made amid faults, while the third node may be away. When it is put back, the witness is there,
 * comes at about the same time, or comes when the others have gone on; in half of the runs, further
 * faults strike meanwhile. Then an operator does what the nodes ask for.
 */
final class OldCopySimulation extends ActorWorld<Group<String, String, String>> {
  /** Something that must happen sometimes (L4). */
  enum Case {
    COUNTED_AS_LOST_DISK,
    COPY_HAD_VOTED,
    LOST_WRITES_SET_ASIDE,
    COPY_STARTED_SEVERAL_TIMES
  }

  /** A witness has stored a count that the copy lacks, if both have run for so long since. */
  private static final Duration UNNOTICED = Duration.ofMillis(2_500);

  private static final long FAULTS_NANOS = Duration.ofSeconds(4).toNanos();
  private static final Duration STEP = Duration.ofMillis(200);

  private final RandomGenerator random;
  private final FaultPlan laterFaults;
  private final ActorNode<Group<String, String, String>> witness;
  private final ActorNode<Group<String, String, String>> third;
  private final ActorNode<Group<String, String, String>> copied;
  private final List<String> acknowledged = new ArrayList<>();
  private boolean isThirdAway;
  private boolean isNoticed;
  private int writes;

  OldCopySimulation(Recipe recipe, Optional<Appendable> traceSink) {
    super(
        new Setup(
            recipe,
            "old copies " + recipe,
            3,
            new GroupId(NAME),
            FAULTS_NANOS,
            faults(recipe, "faults"),
            ConfigFactory.parseString(
                "troupe { groups.%s.voters = [n1, n2, n3], client.request-timeout = 2s }"
                    .formatted(NAME))),
        traceSink);
    this.random = new Seed(recipe.seed()).stream("shape");
    this.laterFaults = random.nextBoolean() ? faults(recipe, "later faults") : FaultPlan.calm();
    int first = random.nextInt(3);
    this.witness = all().get(first);
    this.third = all().get((first + 1) % 3);
    this.copied = all().get((first + 2) % 3);
  }

  /** No other disk loses what it has synced. */
  private static FaultPlan faults(Recipe recipe, String purpose) {
    FaultPlan all =
        new RandomFaults(new Seed(recipe.seed()).stream(purpose), 3, ActorScenario.DURABLE_STEPS)
            .draw(FAULTS_NANOS);
    return all.without(DiskFault.WipedDisk.class)
        .without(DiskFault.LostWrite.class)
        .without(DiskFault.CorruptRecord.class);
  }

  @Override
  Group<String, String, String> start(NodeId node, ActorSystem<?> system) {
    return Troupe.get(system)
        .start(ReplicatedGroup.of(NAME, Text::new, Codec.utf8(), Codec.utf8(), Codec.utf8()));
  }

  @Override
  void begin() {
    keepWriting();
    after(FAULTS_NANOS / 4 + random.nextLong(FAULTS_NANOS / 2), this::copyOnceBegun);
  }

  /** A group begins only with all its nodes. */
  private void copyOnceBegun() {
    if (acknowledged.isEmpty()) {
      after(STEP.toNanos(), this::copyOnceBegun);
      return;
    }
    isThirdAway = random.nextInt(4) > 0;
    if (isThirdAway) {
      keepAway();
    }
    copied.copyDisk();
  }

  /** Faults that end restart nodes, and mend the network. */
  private void keepAway() {
    if (isThirdAway) {
      Runnable mend = cutLinksOf(List.of(third.id()));
      after(
          STEP.toNanos() / 10,
          () -> {
            keepAway();
            mend.run();
          });
    }
  }

  private void keepWriting() {
    ActorNode.Life<Group<String, String, String>> life = anyNode(random).life();
    if (life != null) {
      String command = "<" + ++writes + ">";
      life.part()
          .write(command)
          .thenAccept(outcome -> {
            if (outcome instanceof Outcome.Committed && !life.isOver()) {
              acknowledged.add(command);
            }
          });
    }
    after(random.nextLong(STEP.toNanos()), this::keepWriting);
  }

  @Override
  void oldCopyFound(NodeId finder, NodeId copy) {
    super.oldCopyFound(finder, copy);
    isNoticed = true;
  }

  @Override
  void renew(ActorNode<Group<String, String, String>> node) {
    Group<String, String, String> other = life(node == third ? copied : third).part();
    CompletableFuture<?> renewed = other.renewMember(node.id()).toCompletableFuture();
    await("no answer to a renewal", renewed::isDone);
  }

  @Override
  void recover() {
    awaitWrite();
    pass(STEP.multipliedBy(2)); // by now the copy is made
    awaitWrite();
    pass(UNNOTICED);
    putCopyBack();
    laterFaults.strike(this, FAULTS_NANOS);
    pass(Duration.ofNanos(2 * FAULTS_NANOS));
    network().heal();
    all().forEach(ActorNode::heal);
    pass(Duration.ofSeconds(5));
    if (!isNoticed) {
      throw new InvariantViolation("I76", "nobody notices the old copy of " + copied.id());
    }
    operate();
  }

  private void awaitWrite() {
    int before = acknowledged.size();
    await("no write is acknowledged", () -> acknowledged.size() > before);
  }

  private void putCopyBack() {
    copied.crash(anyLoss());
    copied.restoreCopy();
    forgetTerms(); // the copy may vote twice in a term
    int arrival = random.nextInt(3);
    if (arrival > 0) {
      witness.crash(anyLoss());
    }
    isThirdAway = false;
    copied.restart();
    for (int starts = random.nextInt(3); starts > 0; starts--) {
      pass(Duration.ofMillis(random.nextInt(3_000)));
      copied.crash(anyLoss());
      copied.restart();
      count(Case.COPY_STARTED_SEVERAL_TIMES);
    }
    pass(Duration.ofMillis(random.nextInt(arrival == 2 ? 6_000 : 1_000)));
    witness.restart();
  }

  private Loss anyLoss() {
    return List.of(Loss.values()).get(random.nextInt(Loss.values().length));
  }

  /** Follows the steps of the manual, and then looks for each acknowledged write. */
  private void operate() {
    String keptAside = "";
    boolean hasVoted = !oldCopies(witness).problems().isEmpty();
    if (hasVoted) {
      count(Case.COPY_HAD_VOTED);
      if (!oldCopies(anyNode(random)).accept(copied.id())) {
        throw new InvariantViolation("I76", "a node does not know that writes may be lost");
      }
      pass(Duration.ofSeconds(2));
    } else if (condition(copied) == ReplicaReport.Condition.OLD_COPY) {
      count(Case.COUNTED_AS_LOST_DISK);
    } else {
      throw new InvariantViolation("I76", "the old copy counts, and no node names a problem");
    }
    ActorNode<Group<String, String, String>> uncounted = hasVoted ? witness : copied;
    if (oldCopies(witness).hasSetAsideReplicas()) {
      keptAside = logOf(witness);
      witness.crash(Loss.NOTHING);
      witness.wipe();
      witness.restart();
    }
    for (int tries = 0; condition(uncounted) != ReplicaReport.Condition.COUNTS; tries++) {
      if (tries == 10) {
        throw new InvariantViolation("L2", uncounted.id() + " does not count again");
      }
      renew(uncounted);
      pass(Duration.ofSeconds(2));
    }
    awaitWrite();
    requireNothingLostInSilence(keptAside);
  }

  private void requireNothingLostInSilence(String keptAside) {
    List<String> due = List.copyOf(acknowledged);
    for (ActorNode<Group<String, String, String>> node : all()) {
      if (!oldCopies(node).problems().isEmpty()) {
        throw new InvariantViolation("L2", node.id() + " says " + oldCopies(node).problems());
      }
      String[] state = new String[1];
      read(node, text -> state[0] = text);
      await("no read is served at " + node.id(), () -> state[0] != null);
      for (String command : due.stream().filter(it -> !state[0].contains(it)).toList()) {
        if (!keptAside.contains(command)) {
          throw new InvariantViolation("I76", node.id() + " has lost the write " + command);
        }
        count(Case.LOST_WRITES_SET_ASIDE);
      }
    }
  }

  private void read(ActorNode<Group<String, String, String>> node, Consumer<String> then) {
    life(node)
        .part()
        .read("")
        .thenAccept(outcome -> {
          if (outcome instanceof Outcome.Committed<String> committed) {
            then.accept(committed.reply());
          } else {
            after(STEP.toNanos(), () -> read(node, then));
          }
        });
  }

  /** Returns the commands in the log that a node has on its disk, which is never compacted here. */
  private String logOf(ActorNode<Group<String, String, String>> node) {
    PersistentState state = new PersistentState();
    node.disk().of("troupe-" + NAME + "-" + node.id()).journal().events().stream()
        .map(event -> EventOnDisk.load(event, Adapter.toClassic(life(node).system())))
        .forEach(event -> state.apply((LogEvent) event.payload()));
    StringBuilder text = new StringBuilder();
    state
        .log()
        .frames()
        .forEach(it ->
            text.append(StandardCharsets.ISO_8859_1.decode(it.commands().asReadOnlyBuffer())));
    return text.toString();
  }

  private ReplicaReport.Condition condition(ActorNode<Group<String, String, String>> node) {
    CompletableFuture<Optional<ReplicaReport>> report =
        ReplicaHost.get(life(node).system())
            .groupsWithReplica()
            .get(0)
            .report()
            .toCompletableFuture();
    await("no report of " + node.id(), report::isDone);
    return report.join().map(ReplicaReport::condition).orElse(ReplicaReport.Condition.EMPTY);
  }

  private static OldCopies oldCopies(ActorNode<Group<String, String, String>> node) {
    return ReplicaHost.get(life(node).system()).oldCopies();
  }

  private static ActorNode.Life<Group<String, String, String>> life(
      ActorNode<Group<String, String, String>> node) {
    return Objects.requireNonNull(node.life());
  }

  /** Appends all commands to one text. */
  private static final class Text implements StateMachine<String, String, String> {
    private final StringBuilder text = new StringBuilder();

    @Override
    public String apply(String command, long index) {
      text.append(command);
      return "";
    }

    @Override
    public String query(String any) {
      return text.toString();
    }

    @Override
    public SnapshotWriter snapshot() {
      byte[] frozen = text.toString().getBytes(StandardCharsets.UTF_8);
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      text.setLength(0);
      text.append(new String(snapshot.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
