package io.troupe.simulator.downing;

import static io.troupe.simulator.downing.DowningWorld.DOWN_AFTER;

import io.troupe.protocols.NodeId;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Seed;
import io.troupe.simulator.Trace;
import io.troupe.simulator.VirtualTime;
import io.troupe.simulator.group.SimulationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Strikes a {@link DowningWorld} of three to seven nodes with two or three faults at once, ends
 * them step by step in any order, and does so again.
 */
public final class DowningSimulation {
  private static final int WAVES = 3;

  private final RandomGenerator random;
  private final RandomGenerator ofPorts;
  private final String stores;
  private final String members;
  private final String voters;
  private final List<String> shards = new ArrayList<>();
  private final DowningWorld world;
  private final Trace trace;
  private final List<String> story = new ArrayList<>();
  private final List<Runnable> repairs = new ArrayList<>();

  private DowningSimulation(long seed, Optional<Appendable> traceSink) {
    VirtualTime time = new VirtualTime();
    this.trace =
        traceSink.map(sink -> Trace.writtenTo(time, sink)).orElseGet(() -> Trace.lastEvents(time));
    this.random = new Seed(seed).stream("downing");
    this.ofPorts = new Seed(seed).stream("ports");
    this.stores = "abcdefg".substring(0, random.nextBoolean() ? 3 : random.nextInt(4, 8));
    this.members = stores + "xy";
    int copies = stores.length() >= 5 && random.nextBoolean() ? 5 : 3;
    this.voters = pick(stores, copies);
    shards.addAll(List.of(pick(stores, copies), pick(stores, copies)));
    String singletonHosts = pick(members, random.nextInt(2));
    // The faults of the fixed seeds rest on these two draws.
    random.nextInt(4);
    ofPorts.nextBoolean();
    DowningWorld.Setup setup =
        new DowningWorld.Setup(members, singletonHosts, random.nextBoolean());
    story.add(setup + ", ring " + voters + ", shards " + shards);
    this.world = new DowningWorld(Letters.placement(voters, shards, Map.of()), setup);
  }

  /**
   * Runs a seed. Its coverage counts the reasons for which members have ended.
   *
   * @throws InvariantViolation with the seed and the faults
   */
  static SimulationResult run(long seed, Optional<Appendable> traceSink) {
    DowningSimulation simulation = new DowningSimulation(seed, traceSink);
    try {
      for (int wave = 0; wave < WAVES; wave++) {
        simulation.wave();
      }
    } catch (InvariantViolation found) {
      throw found.foundBy("seed " + seed + ": " + String.join("; ", simulation.story));
    }
    Coverage reasons = new Coverage();
    simulation.world.downedItself.values().forEach(reason -> reasons.count(reason.words(), 1));
    if (!simulation.world.downed.isEmpty()) {
      reasons.count("another member has downed it", 1);
    }
    return new SimulationResult(
        simulation.trace.events(), 0, simulation.trace.fingerprint(), reasons, 0);
  }

  private void wave() {
    if (world.hasOwnPort() && ofPorts.nextInt(3) == 0) {
      String node = stores.substring(ofPorts.nextInt(stores.length())).substring(0, 1);
      act("no Artery for " + node, () -> world.cutArtery(node, members));
    }
    for (int faults = random.nextInt(2, 4); faults > 0; faults--) {
      strike();
      pass(random.nextInt(DOWN_AFTER));
    }
    pass(random.nextInt(3 * DOWN_AFTER));
    while (!repairs.isEmpty()) {
      repairs.remove(random.nextInt(repairs.size())).run();
      pass(random.nextInt(4) == 0 ? random.nextInt(2 * DOWN_AFTER) : random.nextInt(2));
    }
    pass(2 * DOWN_AFTER);
    act("restart", () -> world.mendArtery().restart(members));
    pass(2);
  }

  private void strike() {
    String one = pick(members, 1);
    switch (random.nextInt(8)) {
      case 0 -> cut(stores, members);
      case 1 -> {
        String side = pick(members, random.nextInt(1, 4));
        cut(side, members.replaceAll("[" + side + "]", ""));
      }
      case 2 -> cut(one, pick(members, random.nextInt(1, 3)));
      case 3 -> {
        act("kill " + one, () -> world.kill(one));
        later("restart " + one, () -> world.restart(one));
      }
      case 4 -> {
        act("wipe " + one, () -> world.kill(one).wipe(one).restart(one));
        later("fill " + one, () -> world.fill(one));
      }
      case 5 -> {
        act("pause " + one, () -> world.pause(one));
        later("resume " + one, () -> world.resume(one));
      }
      case 6 -> {
        String others = random.nextBoolean() ? members : pick(members, random.nextInt(1, 3));
        act(one + " quarantines " + others, () -> world.quarantine(one, others));
      }
      default -> move();
    }
  }

  /** Each link heals by itself. */
  private void cut(String some, String others) {
    act("cut " + some + "-" + others, () -> world.cut(some, others));
    for (NodeId one : Letters.nodes(some)) {
      for (NodeId other : Letters.nodes(others)) {
        if (!some.contains(other.value())
            || one.compareTo(other) < 0
            || !others.contains(one.value())) {
          later("mend " + one + other, () -> world.mend(one.value(), other.value()));
        }
      }
    }
  }

  private void move() {
    String target = pick(stores, shards.get(0).length());
    act(
        "move to " + target,
        () -> world.place(Letters.placement(voters, shards, Map.of(0, Letters.nodes(target)))));
    later(
        "arrive at " + target,
        () -> {
          shards.set(0, target);
          world.place(Letters.placement(voters, shards, Map.of()));
        });
  }

  private void act(String what, Runnable action) {
    story.add(what);
    trace.record("-", what + " while " + world.downed + " are downed", "");
    action.run();
  }

  private void later(String what, Runnable action) {
    repairs.add(() -> act(what, action));
  }

  private void pass(int rounds) {
    if (rounds > 0) {
      act("+" + rounds, () -> world.run(rounds));
    }
  }

  private String pick(String letters, int count) {
    StringBuilder left = new StringBuilder(letters);
    StringBuilder picked = new StringBuilder();
    while (picked.length() < count) {
      int at = random.nextInt(left.length());
      picked.append(left.charAt(at));
      left.deleteCharAt(at);
    }
    return picked.toString();
  }
}
