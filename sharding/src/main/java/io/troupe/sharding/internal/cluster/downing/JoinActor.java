package io.troupe.sharding.internal.cluster.downing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.Feature;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.downing.Forming.Standing;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.cluster.ring.Restores;
import io.troupe.sharding.internal.cluster.ring.RingFile;
import io.troupe.sharding.internal.cluster.ring.Strangers;
import io.troupe.sharding.internal.common.RemoteActors;
import io.troupe.sharding.internal.common.StoreSettings;
import io.troupe.sharding.internal.pekko.MemberProbe;
import io.troupe.sharding.internal.proto.downing.Introduction;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Has a node join the Pekko Cluster of its peers, whether they are seed nodes or not. It takes the
 * decision to form a cluster over from Pekko's first seed node and from Cluster Bootstrap, and
 * leaves it to {@link Forming}. With seed nodes, the first start of a store is left to Pekko.
 *
 * <p>The cluster of a node that is {@linkplain Strangers turned away} counts as none.
 */
final class JoinActor extends AbstractActorWithTimers {
  private static final Logger LOG = LoggerFactory.getLogger(JoinActor.class);
  private static final Duration ROUND = Duration.ofMillis(250);
  private static final String MAY_FORM = "pekko.management.cluster.bootstrap.new-cluster-enabled";

  /** The number of times Pekko's {@code seed-node-timeout} that a silent node is waited for. */
  private static final int TIMEOUTS = 3;

  /** Ends a question that asks a member for the mark of a possible stranger. */
  private static final String FOR_MARK = " mark";

  /** Ends a question for the {@link StandingActor}, which earlier releases lack. */
  private static final String FOR_STANDING = " standing";

  private static final Pattern STANDING =
      Pattern.compile("(\\d{1,18}) (\\S+) (OUTSIDE|CANDIDATE|MEMBER)");

  private record Round() {}

  private final LocalStore store;
  private final Config config = getContext().getSystem().settings().config();
  private final Cluster cluster = Cluster.get(getContext().getSystem());
  private final String ownAddress = cluster.selfAddress().toString();
  private final List<String> seeds =
      CollectionConverters.asJava(cluster.settings().SeedNodes()).stream()
          .map(Address::toString)
          .distinct()
          .toList();
  private final List<String> otherSeeds =
      seeds.stream().filter(seed -> !seed.equals(ownAddress)).toList();
  private final boolean isFirstSeed = seeds.indexOf(ownAddress) == 0;
  private final long roundsToWait = millisToWait() / ROUND.toMillis();
  private final Forming forming = new Forming(ownAddress, roundsToWait);
  private List<String> joining = List.of();
  private boolean hasStartedStore;
  private boolean hasHandedBack;
  private volatile boolean isCandidate;

  /** Members that may be strangers. They are not joined, and keep this node from forming. */
  private final Set<String> doubtful = new HashSet<>();

  private JoinActor(LocalStore store) {
    this.store = store;
  }

  static Props props(LocalStore store) {
    return Props.create(JoinActor.class, () -> new JoinActor(store))
        .withDispatcher("troupe.io-dispatcher");
  }

  /** Returns whether Pekko must not join the seed nodes by itself. Reads no file. */
  static boolean decidesFor(Config config, Address self) {
    try {
      return RingFile.in(LocalNode.directory(config, self)).exists()
          || hasLostDisk(config, LocalNode.name(config, self))
          || !Restores.founders(config, self).isEmpty();
    } catch (TroupeConfigurationException
        | IllegalArgumentException
        | ConfigException reportedByTheStart) {
      return false;
    }
  }

  private static boolean hasLostDisk(Config config, NodeId self) {
    return LocalNode.namedFounders(config).contains(self)
        && !LocalNode.mayFound(config, Instant.now());
  }

  /** A silent node may be a member that is cut off. It ends its singletons after down-after. */
  private long millisToWait() {
    long downAfter =
        ProviderRisk.of(config).isEmpty() ? StoreSettings.downAfter(config).toMillis() : 0;
    return Math.max(
        TIMEOUTS * cluster.settings().SeedNodeTimeout().toMillis(), downAfter + downAfter / 2);
  }

  @Override
  public void preStart() {
    getContext().actorOf(StandingActor.props(this::standing), StandingActor.NAME);
    // A restored store must show its mark before this node is a member.
    Restores.strangers(getContext().getSystem());
    // When the answer comes, Pekko has begun with its seed nodes, and a new list replaces them.
    cluster.sendCurrentClusterState(getSelf());
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(CurrentClusterState.class, state -> begin())
        .match(Round.class, next -> onRound())
        .match(ActorIdentity.class, this::onAnswer)
        .match(String.class, this::onStanding)
        .match(byte[].class, this::onIntroduction)
        .build();
  }

  private void begin() {
    if (isFirstSeed && otherSeeds.isEmpty()) {
      if (knownNodes().filter(known -> known.voters().size() > 1).isPresent()) {
        LOG.warn(
            "pekko.cluster.seed-nodes names only this node, so it forms a new Pekko Cluster at each"
                + " start, also while other nodes of its store run. List these, too");
      }
      finish();
    } else {
      getTimers().startTimerWithFixedDelay("round", new Round(), ROUND);
      onRound();
    }
  }

  private void onRound() {
    if (cluster.isTerminated() || isMember()) {
      finish();
    } else {
      knownNodes().ifPresentOrElse(this::joinOrForm, this::handBack);
    }
  }

  /** The store cannot be read. Its start says why, and may wait for this node to be a member. */
  private void handBack() {
    isCandidate = false;
    if (store.holdsSeedNodes() && !hasHandedBack) {
      hasHandedBack = true;
      join(seeds);
    }
  }

  /** In untrusted mode, a question that has come too early may never reach its actor again. */
  private List<String> seedsForPekko() {
    return store.holdsSeedNodes() && !RemoteActors.isUntrusted(getContext().getSystem())
        ? List.of()
        : otherSeeds;
  }

  /** Answers may still be on their way, and would be dead letters if the actor stopped. */
  private void finish() {
    getTimers().cancelAll();
    getContext().become(receiveBuilder().matchAny(late -> {}).build());
  }

  private void joinOrForm(Forming.Nodes known) {
    long round = forming.nextRound();
    if (round == 1 && (isFirstSeed || store.holdsSeedNodes()) && !seedsForPekko().isEmpty()) {
      join(otherSeeds);
    }
    Stream.concat(known.listed().addresses().stream(), known.peers().values().stream())
        .distinct()
        .forEach(address -> tell(address + MemberProbe.PATH, new Identify(round + " " + address)));
    introduce(known);
    boolean leads = leads(known);
    doubtful.retainAll(forming.members());
    List<String> members = forming.members().stream().filter(it -> !doubtful.contains(it)).toList();
    boolean forms = forming.decide(known, seeds.isEmpty() ? leads : isFirstSeed, leads);
    isCandidate = forming.isCandidate();
    if (forms) {
      LOG.info("No node that answers is in a Pekko Cluster: node {} forms it", known.self());
      cluster.join(cluster.selfAddress());
      finish();
    } else if (members.isEmpty()) {
      keepWaiting(known, round);
    } else if (!members.equals(joining)) {
      joining = members;
      join(Stream.concat(members.stream(), seedsForPekko().stream()).distinct().toList());
    }
  }

  private boolean isMember() {
    return !cluster.selfMember().status().equals(MemberStatus.removed());
  }

  /** Called on any thread. A node that has decided to form is a candidate until it is a member. */
  private Standing standing() {
    if (cluster.isTerminated()) {
      return Standing.OUTSIDE;
    } else if (isMember()) {
      return Standing.MEMBER;
    }
    return isCandidate ? Standing.CANDIDATE : Standing.OUTSIDE;
  }

  private void onAnswer(ActorIdentity identity) {
    if (identity.correlationId() instanceof String question) {
      String[] words = question.split(" ", -1);
      long round = Long.parseLong(words[0]);
      String address = words[1];
      boolean isFound = identity.getActorRef().isPresent();
      if (question.endsWith(FOR_STANDING)) {
        identity
            .getActorRef()
            .ifPresentOrElse(
                actor -> actor.tell(round + " " + address, getSelf()),
                () -> forming.onAnswer(address, round, Standing.OUTSIDE));
      } else if (question.endsWith(FOR_MARK)) {
        onMember(address, round, /* mayBeStranger= */ isFound);
        if (isFound) {
          meet(address);
        }
      } else if (isFound) {
        askForMark(address, round);
      } else {
        String path = getSelf().path().child(StandingActor.NAME).toStringWithoutAddress();
        tell(address + path, new Identify(question + FOR_STANDING));
      }
    }
  }

  private void onStanding(String text) {
    Matcher answer = STANDING.matcher(text);
    if (answer.matches()) {
      long round = Long.parseLong(answer.group(1));
      String address = answer.group(2);
      Standing standing = Standing.valueOf(answer.group(3));
      if (standing == Standing.MEMBER) {
        askForMark(address, round);
      } else {
        forming.onAnswer(address, round, standing);
      }
    }
  }

  private void askForMark(String address, long round) {
    Restores.markOfStrangers(getContext().getSystem(), startsLate())
        .ifPresentOrElse(
            mark -> tell(address + mark, new Identify(round + " " + address + FOR_MARK)),
            () -> onMember(address, round, /* mayBeStranger= */ false));
    // Until the mark is known, the member must keep this node from forming a cluster.
    if (!forming.members().contains(address)) {
      onMember(address, round, /* mayBeStranger= */ true);
    }
  }

  private boolean startsLate() {
    return !EarlyJoin.startsTroupe(config)
        || (config.getString("troupe.node-id").isEmpty()
            && !StoreSettings.section(config).flag("auto-start"));
  }

  private void onMember(String address, long round, boolean mayBeStranger) {
    boolean isPeer = store.peers().containsValue(address);
    boolean isStranger = !isPeer && Restores.strangers(getContext().getSystem()).isAt(address);
    forming.onAnswer(address, round, isStranger ? Standing.OUTSIDE : Standing.MEMBER);
    if (mayBeStranger && !isPeer) {
      doubtful.add(address);
    } else {
      doubtful.remove(address);
    }
  }

  /** Only the gateway can tell a stranger. Without a node-id, it starts with the store. */
  private void meet(String address) {
    if (store.hasHost() && config.getString("troupe.node-id").isEmpty()) {
      startStore();
    }
    store.lookFor(AddressFromURIString.parse(address));
  }

  private void startStore() {
    if (!hasStartedStore) {
      hasStartedStore = true;
      store.start();
    }
  }

  /**
   * Returns whether it is for this node to form a cluster while nodes are silent. A seed node must
   * be in that cluster, so that nodes which know only the seed nodes find it.
   */
  private boolean leads(Forming.Nodes known) {
    if (!mayAnyNodeForm()) {
      return false;
    } else if (seeds.isEmpty()) {
      return store.leadsRing();
    } else if (!Feature.FORMING_BY_LEADER.isIn(store.level())) {
      return isFirstSeed && store.level() > 0;
    }
    return store.leadsRing()
        && (seeds.contains(ownAddress) || heardNodes(known).stream().anyMatch(seeds::contains));
  }

  /** A single seed node forms a cluster whenever it starts, as may whoever joins by a call. */
  private boolean mayAnyNodeForm() {
    return seeds.isEmpty()
        ? store.contactPoints().isPresent()
            && (!config.hasPath(MAY_FORM) || config.getBoolean(MAY_FORM))
        : seeds.size() > 1;
  }

  /** An application may start the store only when it is a member, but forming needs a leader. */
  private void keepWaiting(Forming.Nodes known, long round) {
    if (!mayAnyNodeForm() || !known.nodes().contains(known.self())) {
      return;
    }
    boolean needsLeader = round > roundsToWait || (seeds.isEmpty() && forming.areAllOutside(known));
    if (needsLeader) {
      startStore();
    }
    if (round == 3 * roundsToWait) {
      LOG.warn(
          "This node is in no Pekko Cluster yet, as nodes that do not answer may be in one. It"
              + " hears {}. {}",
          known.peers().keySet(),
          known.voters().isEmpty()
              ? "It knows no store: start the store's nodes, or for a new store all of %s and all other seed nodes or contact points"
                  .formatted(known.nodes())
              : "Start a majority of %s with their data, and check the seed nodes or the discovery"
                  .formatted(known.voters()));
    }
  }

  /** Nodes that are no seed nodes do not know each other, and may need to for an election. */
  private void introduce(Forming.Nodes known) {
    List<String> heard = heardNodes(known);
    if (seeds.contains(ownAddress) && Feature.INTRODUCTIONS.isIn(store.level())) {
      byte[] bytes = introduction(heard);
      heard.stream()
          .filter(address -> !seeds.contains(address))
          .forEach(address -> tell(address + getSelf().path().toStringWithoutAddress(), bytes));
    }
  }

  static byte[] introduction(Collection<String> addresses) {
    return Introduction.newBuilder().addAllAddresses(addresses).build().toByteArray();
  }

  private void onIntroduction(byte[] bytes) {
    try {
      Introduction.parseFrom(bytes).getAddressesList().stream()
          .filter(address -> AddressFromURIString.unapply(address).isDefined())
          .forEach(address -> store.lookFor(AddressFromURIString.parse(address)));
    } catch (IOException malformed) {
      LOG.debug("Ignoring a malformed introduction from {}", getSender(), malformed);
    }
  }

  private static List<String> heardNodes(Forming.Nodes known) {
    return known.nodes().stream().map(known.peers()::get).filter(Objects::nonNull).toList();
  }

  private void tell(String path, Object message) {
    RemoteActors.tell(getContext().getSystem(), path, message, getSelf());
  }

  /** A list that does not begin with this node never has it form a cluster. */
  private void join(List<String> addresses) {
    cluster.joinSeedNodes(addresses.stream().map(AddressFromURIString::parse).toList());
  }

  /**
   * Returns empty while joining is left to Pekko. Reads the file each time, as a node may learn of
   * the store, or of other voters, before it is a member.
   */
  private Optional<Forming.Nodes> knownNodes() {
    Map<NodeId, String> peers = store.peers();
    Optional<Forming.Listed> contactPoints = store.contactPoints();
    Forming.Listed listed = contactPoints.orElse(new Forming.Listed(Set.copyOf(otherSeeds), true));
    try {
      NodeId self = LocalNode.name(config, cluster.selfAddress());
      Optional<Placement> stored =
          RingFile.in(LocalNode.directory(config, cluster.selfAddress())).placement();
      if (stored.isPresent()) {
        Set<NodeId> nodes = new StoreView(self, stored.get(), peers).nodes();
        return Optional.of(
            new Forming.Nodes(self, nodes, stored.get().ringVoters(), peers, listed));
      }
      List<NodeId> restoring = Restores.founders(config, cluster.selfAddress());
      if (!restoring.isEmpty() && !seeds.isEmpty()) {
        // Seed nodes of the lost store may be silent for good.
        return Optional.of(new Forming.Nodes(self, restoring, restoring, peers, listed));
      }
      List<NodeId> founders = LocalNode.namedFounders(config);
      return contactPoints.isPresent() || hasLostDisk(config, self)
          ? Optional.of(new Forming.Nodes(self, founders, List.of(), peers, listed))
          : Optional.empty();
    } catch (TroupeConfigurationException
        | IllegalArgumentException
        | ConfigException reportedByTheStart) {
      return Optional.empty();
    }
  }
}
