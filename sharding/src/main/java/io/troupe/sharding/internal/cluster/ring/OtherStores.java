package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.RemoteActors;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps a node from founding a second store in a Pekko Cluster. A node that knows a store has an
 * actor of a certain name, and a founder asks all other members and peers for that actor. Pekko
 * itself answers, so members without Troupe do, too. A node that has not started its store yet
 * denies it.
 */
final class OtherStores {
  private static final String MARK = "troupe-founded";
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final List<MemberStatus> GONE =
      List.of(MemberStatus.down(), MemberStatus.exiting());

  private OtherStores() {}

  /** Shows to founders that this node knows a store. Call it once. */
  static void mark(ActorSystem<?> system) {
    system.systemActorOf(Behaviors.empty(), MARK, ShardingDispatcher.SELECTOR);
  }

  /** Returns why this node must not found a store now, or empty if it may. Never fails. */
  static CompletionStage<Optional<String>> objection(ActorSystem<?> system, List<NodeId> founders) {
    CompletionStage<Optional<String>> found = CompletableFuture.completedStage(Optional.empty());
    if (!system.settings().classicSettings().HasCluster()) {
      return found;
    }
    Cluster cluster = Cluster.get(Adapter.toClassic(system));
    List<String> addresses =
        founders.stream()
            .flatMap(node -> ReplicaHost.get(system).addressOf(node).stream())
            .toList();
    Predicate<Address> isStranger =
        node -> !node.equals(cluster.selfAddress()) && !addresses.contains(node.toString());
    List<Address> seeds = CollectionConverters.asJava(cluster.settings().SeedNodes());
    List<Address> members =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .filter(member -> !GONE.contains(member.status()))
            .map(Member::address)
            .toList();
    if (members.isEmpty() && (seeds.isEmpty() || seeds.stream().anyMatch(isStranger))) {
      return CompletableFuture.completedStage(
          Optional.of("this node has not joined a Pekko Cluster. See pekko.cluster.seed-nodes"));
    }
    // A peer may be about to join.
    Stream<Address> peers =
        ReplicaHost.get(system).reachablePeers().values().stream().map(AddressFromURIString::parse);
    for (Address stranger :
        Stream.concat(members.stream(), peers).distinct().filter(isStranger).toList()) {
      found = found.thenCombine(ask(system, stranger), (first, next) -> first.or(() -> next));
    }
    return found;
  }

  private static CompletionStage<Optional<String>> ask(ActorSystem<?> system, Address member) {
    String hasStore =
        "the member %s has a store already. If this node is not one of its founders, give it an empty data directory and the same %s as that member"
            .formatted(member, RingSettings.KEY);
    return RemoteActors.ask(
            Adapter.toClassic(system), member + "/system/" + MARK, new Identify(MARK), TIMEOUT)
        .handleAsync(
            (answer, failure) ->
                answer instanceof ActorIdentity identity
                    ? identity.getActorRef().map(mark -> hasStore)
                    : Optional.of(
                        "the member "
                            + member
                            + " does not say whether it has a store: start it, or down it"),
            Runnable::run);
  }
}
