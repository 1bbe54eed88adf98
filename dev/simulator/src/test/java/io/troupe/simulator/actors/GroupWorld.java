package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.Troupe;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A group of real actors that a test leads step by step, once it is at rest. Its voters are n1, n2
 * and n3. Time passes while the test waits with {@link #get} or {@link #until}.
 */
final class GroupWorld extends ActorWorld<Group<String, String, String>> {
  static final int VOTERS = 3;
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The part that a further node, from n4 on, has in the group. */
  enum Further {
    /** It has started the group, and may become a member. */
    SPARE,
    /** It calls the group, and has no replica. */
    CALLER,
    /** It calls the group, and has no {@code troupe.node-id}. */
    GUEST
  }

  /** Decides what arrives of a parcel. The nodes are numbered from 0. */
  interface Filter {
    Optional<Parcel> pass(int from, int to, Parcel parcel);
  }

  private final AppliedOrder order = new AppliedOrder();
  private final List<Further> further;
  private final Runnable test;
  private Filter filter = (_, _, parcel) -> Optional.of(parcel);
  private long lastCommand;
  private Duration clockError = Duration.ZERO;

  /**
   * @param settings of the group
   */
  GroupWorld(List<Further> further, String settings, Optional<Appendable> trace, Runnable test) {
    super(
        new Setup(
            Recipe.of(1),
            settings,
            VOTERS + further.size(),
            new GroupId(NAME),
            Duration.ofSeconds(5).toNanos(),
            FaultPlan.calm(),
            ConfigFactory.parseString("voters = [n1, n2, n3], " + settings)
                .atPath("troupe.groups." + NAME)),
        trace);
    this.further = further;
    this.test = test;
    all().stream()
        .filter(node -> is(node.id(), Further.GUEST))
        .forEach(guest -> guest.configure(ConfigFactory.parseString("troupe.node-id = \"\"")));
  }

  private boolean is(NodeId node, Further part) {
    int place = nodes().indexOf(node) - VOTERS;
    return place >= 0 && further.get(place) == part;
  }

  @Override
  Group<String, String, String> start(NodeId node, ActorSystem<?> system) {
    if (is(node, Further.GUEST)) {
      ReplicaHost.get(system).runAsGuest(node, path(node.value()));
    }
    ReplicatedGroup<String, String, String> group = description(node.value());
    return is(node, Further.GUEST) || is(node, Further.CALLER)
        ? Troupe.get(system).call(group)
        : Troupe.get(system).start(group);
  }

  /** Returns the group as a node starts it. Its machine checks that all apply the same commands. */
  ReplicatedGroup<String, String, String> description(String node) {
    return SwapMachine.group(NAME, new NodeId(node), order, new Seed(1).stream("snapshots"));
  }

  @Override
  void recover() {
    test.run();
  }

  HostedGroup<String, String, String> groupAt(int node) {
    return (HostedGroup<String, String, String>)
        Objects.requireNonNull(all().get(node).life()).part();
  }

  ActorRef<ReplicaCommand> replicaAt(int node) {
    return ActorRefResolver.get(Objects.requireNonNull(all().get(node).life()).system())
        .resolveActorRef("pekko://%s/system/troupe/keeper/group-%s:replica".formatted(NAME, NAME));
  }

  ActorNode<Group<String, String, String>> node(String name) {
    return node(new NodeId(name));
  }

  HostedGroup<String, String, String> group(String node) {
    return (HostedGroup<String, String, String>) Objects.requireNonNull(node(node).life()).part();
  }

  ActorSystem<?> system(String node) {
    return Objects.requireNonNull(node(node).life()).system();
  }

  /** Has all parcels pass a filter from now on. */
  void filter(Filter next) {
    filter = next;
  }

  @Override
  void post(NodeId from, NodeId to, Parcel parcel) {
    filter
        .pass(nodes().indexOf(from), nodes().indexOf(to), parcel)
        .ifPresent(rest -> super.post(from, to, rest));
  }

  /** Returns a node's parcel with only what concerns the two nodes, and nothing for the group. */
  Parcel withoutItems(int from, Parcel parcel) {
    return parcel.without(new GroupId(NAME), system(nodes().get(from).value()));
  }

  Parcel withoutBeat(int from, Parcel parcel) {
    return parcel.withoutBeat(system(nodes().get(from).value()));
  }

  void kill(String node) {
    node(node).crash(Loss.NOTHING);
  }

  void restart(String node) {
    node(node).restart();
    runAll();
  }

  /** Asks until a condition holds. The condition may itself let time pass. */
  void until(String what, BooleanSupplier condition) {
    long endNanos = time().nowNanos() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(time().nowNanos()).as("the wait for %s", what).isLessThan(endNanos);
      pass(POLL);
    }
  }

  GroupStatus status(String node) {
    return get(group(node).status());
  }

  /** Waits until a node leads. */
  String awaitLeader() {
    until("a leader", () -> leader().isPresent());
    return nodes().get(leader().orElseThrow()).value();
  }

  /** Returns the first of the three voters that is none of {@code others}. */
  static String voterBut(String... others) {
    return Stream.of("n1", "n2", "n3")
        .filter(node -> !List.of(others).contains(node))
        .findFirst()
        .orElseThrow();
  }

  /** Returns a command that was not used before. */
  String nextCommand() {
    return String.valueOf(++lastCommand);
  }

  /** Writes one further command through a node, which must commit it. */
  void write(String node) {
    committed(group(node).write(nextCommand()));
  }

  /** Reads linearizably how many commands the group has applied. */
  int count(String node) {
    return Integer.parseInt(committed(group(node).read("all")));
  }

  /** Returns the reply to a request, which must be committed. */
  String committed(CompletionStage<Outcome<String>> request) {
    Outcome<String> outcome = get(request);
    assertThat(outcome).isInstanceOf(Outcome.Committed.class);
    return ((Outcome.Committed<String>) outcome).reply();
  }

  /** Waits until the replica behind a handle has applied so many commands. */
  void awaitApplied(Group<String, String, String> replica, int count) {
    until(
        count + " commands at a replica",
        () ->
            get(replica.readLocal("all")) instanceof Outcome.Committed<String> read
                && read.reply().equals(String.valueOf(count)));
  }

  /** Sets the time of day of all nodes wrong. */
  void setClockError(Duration error) {
    clockError = error;
  }

  @Override
  Duration timeOfDayAhead(NodeId node) {
    return clockError;
  }
}
