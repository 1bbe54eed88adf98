package io.troupe.rig;

import com.typesafe.config.Config;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.StorePresence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;

/** Says why nodes are not ready for a test yet, with a line for each reason. */
final class Obstacles {

  private Obstacles() {}

  /** Starts the store on the nodes if need be. */
  static List<String> ofStore(List<ActorSystem<?>> nodes) {
    int level = nodes.stream().mapToInt(Obstacles::allowedLevel).min().orElse(0);
    List<String> members =
        nodes.stream()
            .map(node -> node.settings().config().getString("troupe.node-id"))
            .filter(id -> !id.isEmpty())
            .toList();
    return nodes.stream().flatMap(node -> ofStore(node, level, members).stream()).toList();
  }

  private static List<String> ofStore(ActorSystem<?> node, int level, List<String> members) {
    ShardingAdmin admin = ShardingAdmin.get(node);
    HealthAnswer readiness = admin.readiness();
    if (!readiness.isYes()) {
      return List.of(admin.self() + " is not ready: " + readiness.reasons());
    }
    List<String> obstacles = new ArrayList<>();
    int reached = ReplicaHost.get(node).compatibility().level();
    if (reached < level) {
      obstacles.add(admin.self() + " is at level " + reached + ", not " + level);
    }
    List<String> known = StorePresence.nodes(node).stream().map(it -> it.node().value()).toList();
    if (!known.containsAll(members)) {
      obstacles.add(admin.self() + " knows the members " + known + ", not all of " + members);
    }
    return List.copyOf(obstacles);
  }

  private static int allowedLevel(ActorSystem<?> node) {
    String key = "troupe.compatibility.max-level";
    Config config = node.settings().config();
    return config.getString(key).equals("newest") ? Compatibility.NEWEST : config.getInt(key);
  }

  /** Passes over nodes that run no Pekko Cluster. */
  static List<String> ofPekkoCluster(List<ActorSystem<?>> nodes) {
    List<Cluster> views =
        nodes.stream()
            .filter(node -> node.settings().classicSettings().HasCluster())
            .map(node -> Cluster.get(node.classicSystem()))
            .toList();
    List<UniqueAddress> all = views.stream().map(Cluster::selfUniqueAddress).toList();
    return views.stream()
        .filter(view -> !upIn(view).containsAll(all))
        .map(view -> view.selfAddress() + " sees " + view.state().getMembers())
        .toList();
  }

  private static Set<UniqueAddress> upIn(Cluster view) {
    return StreamSupport.stream(view.state().getMembers().spliterator(), false)
        .filter(member -> member.status().equals(MemberStatus.up()))
        .map(Member::uniqueAddress)
        .collect(Collectors.toSet());
  }
}
