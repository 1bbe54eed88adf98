package io.troupe.testkit.multijvm;

import io.troupe.testkit.multijvm.Disruption.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Draws faults of all kinds for some JVMs and the network between them. The same seed draws the
 * same faults; their effects depend on the machine.
 */
public final class RandomDisruptions {
  private static final int DELAY_MILLIS_MAX = 250;
  private static final int BYTES_PER_SECOND_MIN = 5_000;
  private static final int BYTES_PER_SECOND_MAX = 200_000;

  private final JvmGroup jvms;
  private final ProxiedNetwork network;
  private final Random random;
  private final boolean hasSilentConnections;

  /**
   * Draws faults for these nodes.
   *
   * @param jvms named as the nodes of {@code network}
   */
  public RandomDisruptions(JvmGroup jvms, ProxiedNetwork network, Random random) {
    this(jvms, network, random, false);
  }

  private RandomDisruptions(
      JvmGroup jvms, ProxiedNetwork network, Random random, boolean hasSilentConnections) {
    this.hasSilentConnections = hasSilentConnections;
    this.jvms = jvms;
    this.network = network;
    this.random = random;
  }

  /**
   * Returns a source with the same {@code Random} in which one fault in four is {@link
   * Disruption#forget} or {@link Disruption#losePackets}.
   */
  public RandomDisruptions withSilentConnections() {
    return new RandomDisruptions(jvms, network, random, true);
  }

  /** Returns a fault for any node. */
  public Disruption next() {
    return next(jvms.members().get(random.nextInt(jvms.members().size())));
  }

  /** Returns a fault for this node; some faults affect other nodes, too. */
  public Disruption next(JvmProcess victim) {
    String name = victim.name();
    if (hasSilentConnections && random.nextInt(4) == 0) {
      return random.nextBoolean()
          ? Disruption.forget(name, network.linksOf(name))
          : Disruption.losePackets(name, network.linksOf(name));
    }
    return switch (random.nextInt(victim.spec().hasDiskFaults() ? 18 : 14)) {
      case 0, 1 -> Disruption.kill(List.of(victim));
      case 2 -> Disruption.kill(withOthers(victim));
      case 3, 4 -> Disruption.pause(List.of(victim));
      case 5 -> Disruption.pause(withOthers(victim));
      case 6, 7 -> Disruption.cut(name, network.linksOf(name));
      case 8 -> Disruption.cut(name, network.linksFrom(name));
      case 9 -> Disruption.cut(name, network.linksTo(name));
      case 10, 11 -> Disruption.reset(name, network.linksOf(name));
      case 12 -> Disruption.delay(name, network.linksOf(name), delay());
      case 13 -> Disruption.throttle(name, network.linksOf(name), bytesPerSecond());
      case 14, 15 -> Disruption.disk(Kind.HANGING_DISK, victim);
      case 16 -> Disruption.disk(Kind.SLOW_DISK, victim);
      default -> Disruption.disk(Kind.FULL_DISK, victim);
    };
  }

  private List<JvmProcess> withOthers(JvmProcess victim) {
    List<JvmProcess> others = new ArrayList<>(jvms.members());
    others.remove(victim);
    Collections.shuffle(others, random);
    List<JvmProcess> victims = new ArrayList<>(List.of(victim));
    if (!others.isEmpty()) {
      victims.addAll(others.subList(0, 1 + random.nextInt(others.size())));
    }
    return victims;
  }

  private Duration delay() {
    return Duration.ofMillis(1 + random.nextInt(DELAY_MILLIS_MAX));
  }

  private int bytesPerSecond() {
    return random.nextInt(BYTES_PER_SECOND_MIN, BYTES_PER_SECOND_MAX);
  }
}
