package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import io.troupe.actors.spi.ConfigLists;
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
import org.apache.pekko.actor.InvalidActorNameException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/**
 * Keeps a node from founding a second store in a Pekko Cluster. A node that knows a store has an
 * actor of a certain name, and a founder asks all other members and peers for that actor. Pekko
 * itself answers, so members without Troupe do, too.
 */
public final class OtherStores {
  static final String MARK = "troupe-founded";
  private static final String CONTACT_POINTS = "troupe.gateway.contact-points";
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final List<MemberStatus> GONE =
      List.of(MemberStatus.down(), MemberStatus.exiting());

  private OtherStores() {}

  /**
   * Marks this node if its data directory has a store. Call it before the node meets peers, as the
   * application may start the store much later.
   */
  public static void markIfStored(ActorSystem<?> system) {
    try {
      if (LocalNode.hasNetwork(system)
          && RingFile.in(LocalNode.directory(system.settings().config(), system.address()))
              .exists()) {
        mark(system);
      }
    } catch (IllegalArgumentException noDirectory) {
      // The start of the store reports an address or a path that is of no use.
    }
  }

  /** Shows to founders that this node knows a store. Harmless to repeat. */
  static void mark(ActorSystem<?> system) {
    try {
      system.systemActorOf(Behaviors.empty(), MARK, ShardingDispatcher.SELECTOR);
    } catch (InvalidActorNameException markedBefore) {
      // One mark is enough.
    }
  }

  /**
   * Returns why this node must not found a store now, or empty if it may. Never fails.
   *
   * @param needsAllSeeds whether each seed node and contact point must have answered
   * @param hasWaitedForJoin whether an application that joins at its start would have done so
   */
  static CompletionStage<Optional<String>> objection(
      ActorSystem<?> system,
      List<NodeId> founders,
      boolean needsAllSeeds,
      boolean hasWaitedForJoin) {
    CompletionStage<Optional<String>> found = CompletableFuture.completedStage(Optional.empty());
    boolean hasCluster = system.settings().classicSettings().HasCluster();
    if (!LocalNode.hasNetwork(system) || (!hasCluster && founders.size() > 1)) {
      return found;
    }
    ReplicaHost host = ReplicaHost.get(system);
    List<String> addresses =
        founders.stream().flatMap(node -> host.addressOf(node).stream()).toList();
    Predicate<Address> isOther =
        node -> !node.equals(system.address()) && !addresses.contains(node.toString());
    // The store that a restore replaces is no objection.
    Strangers turnedAway = Restores.strangers(system.classicSystem());
    Predicate<Address> isToAsk =
        isOther.and(node -> !turnedAway.awaitsRestore() || !turnedAway.isAt(node.toString()));
    List<Address> seeds = configured(system, RingSettings.SEED_NODES);
    List<Address> members = hasCluster ? members(system) : List.of();
    if (hasCluster && members.isEmpty() && (seeds.isEmpty() || seeds.stream().anyMatch(isOther))) {
      Optional<String> why =
          seeds.isEmpty() && hasWaitedForJoin
              ? whyJoinFirst(system, founders, needsAllSeeds)
              : Optional.of("See " + RingSettings.SEED_NODES);
      if (why.isPresent()) {
        return CompletableFuture.completedStage(
            Optional.of("this node has not joined a Pekko Cluster. " + why.get()));
      }
    }
    if (!turnedAway.awaitsRestore() && !turnedAway.deferred().isEmpty()) {
      return CompletableFuture.completedStage(Optional.of(soughtBy(turnedAway.deferred().get(0))));
    }
    // A peer may be about to join.
    Stream<Address> peers =
        host.reachablePeers().values().stream().map(AddressFromURIString::parse);
    List<Address> met = Stream.concat(members.stream(), peers).distinct().filter(isToAsk).toList();
    for (Address other : met) {
      found = found.thenCombine(ask(system, other), (first, next) -> first.or(() -> next));
    }
    List<Address> unheard =
        Stream.concat(seeds.stream(), configured(system, CONTACT_POINTS).stream())
            .filter(isToAsk.and(seed -> !met.contains(seed)))
            .distinct()
            .toList();
    return needsAllSeeds && !unheard.isEmpty()
        ? found.thenApply(first -> first.or(() -> Optional.of(waitingFor(unheard))))
        : found;
  }

  /**
   * An application without seed nodes may join only after its first write. Its contact points then
   * stand for the members: all of them must be peers, which are asked for their store. A sole
   * founder needs the operator's word, as no other founder can tell that it has lost its disk.
   */
  private static Optional<String> whyJoinFirst(
      ActorSystem<?> system, List<NodeId> founders, boolean isUnconfirmedSoleFounder) {
    ReplicaHost host = ReplicaHost.get(system);
    List<Address> contacts = configured(system, CONTACT_POINTS);
    List<String> unheard =
        Stream.concat(
                founders.stream().filter(node -> !host.isReachable(node)).map(NodeId::value),
                contacts.stream()
                    .filter(contact -> !contact.equals(system.address()))
                    .map(Address::toString)
                    .filter(contact -> !host.reachablePeers().containsValue(contact)))
            .toList();
    String fix = "To found the store before the node joins, ";
    if (contacts.isEmpty()) {
      return Optional.of(
          "See %s. %slist all nodes in %s".formatted(RingSettings.SEED_NODES, fix, CONTACT_POINTS));
    } else if (isUnconfirmedSoleFounder) {
      return Optional.of(fix + "set troupe.sharding.may-found-until to a time in the near future");
    }
    return unheard.isEmpty() ? Optional.empty() : Optional.of(fix + "start Troupe on " + unheard);
  }

  /** A founder cannot tell its own lost disk from an address that it has inherited. */
  private static String soughtBy(String address) {
    return "the node at %s has a store already, and looks for a node at this address. If it is of another deployment, start this node at another address. If this node has lost its disk, %s"
        .formatted(address, SecondStore.REMEDY);
  }

  private static String waitingFor(List<Address> seeds) {
    return ("this node is the only founder, and has not heard from %s, which may have its store."
            + " Start those nodes. To begin an empty store without them, set"
            + " troupe.sharding.may-found-until to a time in the near future")
        .formatted(seeds);
  }

  private static List<Address> configured(ActorSystem<?> system, String key) {
    Config config = system.settings().config();
    return ConfigLists.strings(config, key).stream().map(AddressFromURIString::parse).toList();
  }

  private static List<Address> members(ActorSystem<?> system) {
    return StreamSupport.stream(
            Cluster.get(Adapter.toClassic(system)).state().getMembers().spliterator(), false)
        .filter(member -> !GONE.contains(member.status()))
        .map(Member::address)
        .toList();
  }

  private static CompletionStage<Optional<String>> ask(ActorSystem<?> system, Address member) {
    String hasStore =
        ("the member %s has a store already. If this node has lost its disk, %s. If it is not one"
                + " of that store's founders, give it an empty data directory and the same %s as"
                + " that member")
            .formatted(member, SecondStore.REMEDY, RingSettings.KEY);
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
