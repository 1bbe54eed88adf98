package io.troupe.bench.entity;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/** A process that runs entities until it is killed. */
final class EntityNode {
  private EntityNode() {}

  /** Arguments: contestant, directory, own port, ports of all. */
  public static void main(String[] args) {
    ShardingContestant contestant = ShardingContestant.valueOf(args[0]);
    int port = Integer.parseInt(args[2]);
    List<Integer> ports = Arrays.stream(args).skip(3).map(Integer::valueOf).toList();
    ActorSystem<Void> system = start(contestant, port, ports, Path.of(args[1]));
    Integer httpPort = Integer.getInteger(TallyHttp.PORT);
    if (httpPort != null) {
      TallyHttp.serve(httpPort, contestant.sharding(system));
    }
  }

  /** Starts a node in this JVM; the client has port 0. */
  static ActorSystem<Void> start(
      ShardingContestant contestant, int port, List<Integer> ports, Path directory) {
    Config config = contestant.config(port, ports, directory);
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "tally", config.resolve());
    contestant
        .sharding(system)
        .init(
            Entity.of(Tally.TYPE, context -> new Tally(context.getEntityId(), port))
                .withRole(ShardingContestant.ROLE));
    return system;
  }
}
