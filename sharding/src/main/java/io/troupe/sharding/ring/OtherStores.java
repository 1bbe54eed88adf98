package io.troupe.sharding.ring;

import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.pattern.Patterns;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps a node from founding a second store in a Pekko Cluster (ADR 17). A node that knows a store
 * has an actor of a certain name, and a founder asks all other members for that actor. Pekko itself
 * answers, so members without Troupe do, too.
 */
final class OtherStores {
  private static final String MARK = "troupe-founded";
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private OtherStores() {}

  /** Shows to founders that this node knows a store. Call it once. */
  static void mark(ActorSystem<?> system) {
    system.systemActorOf(Behaviors.empty(), MARK, Props.empty());
  }

  /** Returns why this node must not found a store now, or empty if it may. Never fails. */
  static CompletionStage<Optional<String>> objection(ActorSystem<?> system, List<NodeId> founders) {
    CompletionStage<Optional<String>> found = CompletableFuture.completedStage(Optional.empty());
    if (!system.settings().classicSettings().HasCluster()) {
      return found;
    }
    Cluster cluster = Cluster.get(Adapter.toClassic(system));
    List<String> addresses =
        founders.stream().flatMap(node -> Troupe.get(system).addressOf(node).stream()).toList();
    Predicate<Address> isStranger =
        node -> !node.equals(cluster.selfAddress()) && !addresses.contains(node.toString());
    List<Address> seeds = CollectionConverters.asJava(cluster.settings().SeedNodes());
    List<Address> members =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .map(Member::address)
            .toList();
    if (members.isEmpty() && (seeds.isEmpty() || seeds.stream().anyMatch(isStranger))) {
      return CompletableFuture.completedStage(
          Optional.of("This node has not joined a Pekko Cluster: see pekko.cluster.seed-nodes"));
    }
    for (Address stranger : members.stream().filter(isStranger).toList()) {
      found = found.thenCombine(ask(system, stranger), (first, next) -> first.or(() -> next));
    }
    return found;
  }

  private static CompletionStage<Optional<String>> ask(ActorSystem<?> system, Address member) {
    String hasStore =
        "The member %s has a store already, so this node founds none. To add it to that store, give it an empty data directory, the store's %s, and a troupe.node-id that is not among them"
            .formatted(member, RingSettings.KEY);
    return Patterns.ask(
            Adapter.toClassic(system).actorSelection(member + "/system/" + MARK),
            new Identify(MARK),
            TIMEOUT)
        .handle(
            (answer, failure) ->
                answer instanceof ActorIdentity identity
                    ? identity.getActorRef().map(mark -> hasStore)
                    : Optional.of(
                        "The member "
                            + member
                            + " does not say whether it has a store: start it, or down it"));
  }
}
