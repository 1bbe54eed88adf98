package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.Troupe;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.FaultPlan.Timed;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import io.troupe.simulator.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;

/** Reads that may be old, on nodes whose clocks show quite different times. */
class MaxAgeTest {
  private static final long MILLI = 1_000_000;
  private static final Duration MAX_AGE = Duration.ofMillis(200);
  private static final long HORIZON = 5_000 * MILLI;

  @Test
  void w10_the_time_that_the_leaders_answer_took_counts_as_age() {
    List<Read> reads =
        run(
            new Timed(2_000 * MILLI, new NetworkFault.SlowLink(0, 2, 150 * MILLI, HORIZON)),
            new Timed(3_000 * MILLI, new NetworkFault.CutLink(0, 2, HORIZON)));

    assertThat(reads).anyMatch(Read::isOld).noneMatch(Read::isTooOld);
  }

  @Test
  void w4_a_replica_that_is_cut_off_gives_no_answer_instead_of_one_that_is_too_old() {
    List<Read> reads =
        run(new Timed(2_000 * MILLI, new NetworkFault.Isolate(Target.node(2), HORIZON)));

    assertThat(reads).anyMatch(Read::isOld).noneMatch(Read::isTooOld);
  }

  /** Returns the reads at n3 that were answered. From the first second on, n1 leads. */
  private static List<Read> run(Timed... faults) {
    FaultPlan calm = FaultPlan.calm();
    World world =
        new World(new FaultPlan(calm.network(), calm.schedule(), calm.disk(), List.of(faults)));
    world.run();
    return world.reads;
  }

  /**
   * A read, in numbers of writes.
   *
   * @param acknowledged when it was asked
   * @param acknowledgedEarlier {@link #MAX_AGE} before that
   */
  private record Read(long seen, long acknowledged, long acknowledgedEarlier) {
    boolean isOld() {
      return seen < acknowledged;
    }

    boolean isTooOld() {
      return seen < acknowledgedEarlier;
    }
  }

  /** One client writes at n1, and another one reads at n3. */
  private static final class World extends ActorWorld<Group<String, String, String>> {
    private final AppliedOrder order = new AppliedOrder();
    private final List<Read> reads = new ArrayList<>();
    private final TreeMap<Long, Long> acknowledgedAt = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    private World(FaultPlan plan) {
      super(
          new Setup(
              "MaxAgeTest",
              Recipe.of(1),
              plan,
              3,
              new GroupId(NAME),
              HORIZON,
              plan,
              ConfigFactory.parseString("voters = [n1, n2, n3], preferred-leader = n1")
                  .atPath("troupe.groups." + NAME)),
          Optional.empty());
    }

    @Override
    Group<String, String, String> start(NodeId node, ActorSystem<?> system) {
      return Troupe.get(system)
          .start(SwapMachine.group(NAME, node, order, new Seed(1).stream("snapshots")));
    }

    @Override
    void begin() {
      IntStream.range(100, (int) (HORIZON / MILLI / 10))
          .forEach(id -> time().after(id * 10 * MILLI, () -> writeAndRead(id)));
    }

    private void writeAndRead(int id) {
      long now = time().nowNanos();
      long acknowledged = acknowledgedUntil(now);
      long earlier = acknowledgedUntil(now - MAX_AGE.toNanos());
      groupAt(0).write(String.valueOf(id)).thenAccept(this::count);
      groupAt(2)
          .read("all", MAX_AGE)
          .thenAccept(
              outcome -> {
                if (outcome instanceof Outcome.Committed<String> read) {
                  reads.add(new Read(Long.parseLong(read.reply()), acknowledged, earlier));
                }
              });
    }

    private void count(Outcome<String> write) {
      if (write instanceof Outcome.Committed) {
        long now = time().nowNanos();
        acknowledgedAt.put(now, acknowledgedUntil(now) + 1);
      }
    }

    private long acknowledgedUntil(long nanos) {
      return Objects.requireNonNull(acknowledgedAt.floorEntry(nanos)).getValue();
    }

    private Group<String, String, String> groupAt(int node) {
      return Objects.requireNonNull(all().get(node).life()).part();
    }

    @Override
    void renew(ActorNode<Group<String, String, String>> node) {}

    @Override
    void recover() {}
  }
}
