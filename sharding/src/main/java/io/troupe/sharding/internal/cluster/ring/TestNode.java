package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/**
 * Recognizes the cluster node of a test: it has port 0, neither seed nodes nor founding nodes, and
 * joins by {@code Join}. A production node that finds its cluster by discovery may have the same
 * settings, so a test node must also have Pekko's test kit, or the loopback interface.
 */
final class TestNode {
  private static final String CANONICAL = "pekko.remote.artery.canonical.";
  private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

  private TestNode() {}

  /**
   * @param config of an ActorSystem that has Pekko Cluster
   */
  static boolean matches(Config config) {
    return hasRandomPort(config)
        && config.getList(RingSettings.SEED_NODES).isEmpty()
        && RingSettings.namedFounders(config).isEmpty()
        && (hasTestKit(config) || LOOPBACK.contains(config.getString(CANONICAL + "hostname")));
  }

  static boolean hasTestKit(Config config) {
    return config.hasPath("pekko.test.single-expect-default");
  }

  static boolean hasRandomPort(Config config) {
    return config.getInt(CANONICAL + "port") == 0;
  }

  /** Passes on the address of the oldest member when this node is up. The action may block. */
  static void whenUp(ActorSystem<?> system, Consumer<Address> action) {
    Cluster cluster = Cluster.get(Adapter.toClassic(system));
    Props props = PortableProps.create(OldestMember.class, () -> new OldestMember(action));
    ActorRef actor =
        ((ExtendedActorSystem) Adapter.toClassic(system))
            .systemActorOf(props.withDispatcher("troupe.io-dispatcher"), "troupe-oldest-member");
    // Cluster.state() may lag behind this callback.
    cluster.registerOnMemberUp((Runnable) () -> cluster.sendCurrentClusterState(actor));
  }

  private static final class OldestMember extends AbstractActor {
    private final Consumer<Address> action;

    private OldestMember(Consumer<Address> action) {
      this.action = action;
    }

    @Override
    public Receive createReceive() {
      return PortableReceive.builder().match(CurrentClusterState.class, this::onState).build();
    }

    private void onState(CurrentClusterState state) {
      getContext().stop(getSelf());
      StreamSupport.stream(state.getMembers().spliterator(), false)
          .filter(member -> member.status().equals(MemberStatus.up()))
          .min(Member.ageOrdering())
          .ifPresent(oldest -> action.accept(oldest.address()));
    }
  }
}
