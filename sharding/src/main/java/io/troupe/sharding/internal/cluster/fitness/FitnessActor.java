package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives a {@link FitnessWatch}: gives it ticks, and carries its notes. */
public final class FitnessActor extends AbstractBehavior<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(FitnessActor.class);

  /** That of the beats. Ticks must show how the process runs, not how busy its shards are. */
  private static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher");

  /** The shortest pauses between ticks. Each is drawn, or ticks could keep step with a quota. */
  private static final Duration AT_REST = Duration.ofMillis(500);

  private static final Duration UNSETTLED = Duration.ofMillis(100);

  private record Tick(long dueNanos) implements DeadLetterSuppression {}

  private final Supplier<List<NodeId>> store;
  private final BooleanSupplier isDowned;
  private final FitnessView view;
  private final Notes notes;
  private final ReplicaHost host;
  private final NodeId self;
  private final RandomGenerator random;
  private final FitnessWatch watch;
  private List<NodeId> logged = List.of();
  private volatile List<Finding> problems = List.of();

  private FitnessActor(
      ActorContext<Object> context,
      Supplier<List<NodeId>> store,
      BooleanSupplier isDowned,
      FitnessView view,
      HealthMonitor health) {
    super(context);
    this.store = store;
    this.isDowned = isDowned;
    this.view = view;
    this.host = ReplicaHost.get(context.getSystem());
    this.self = host.self().orElseThrow();
    this.random = host.surroundings().newRandom();
    Duration lease = context.getSystem().settings().config().getDuration("troupe.gateway.lease");
    this.watch = new FitnessWatch(self, lease, now());
    this.notes = health.notes();
    ActorRef<Object> actor = context.getSelf();
    notes.listen(
        FitnessNote.TOPIC, (sender, text) -> FitnessNote.read(sender, text).ifPresent(actor::tell));
    health.problems().add("the CPU", () -> problems);
    tickLater();
  }

  /**
   * Starts the actor of a node. Call it once.
   *
   * @param store returns the nodes of the store, or none before they are known; must not block
   * @param isDowned tells whether Pekko Cluster has downed this node
   */
  public static FitnessView start(
      ActorSystem<?> system,
      Supplier<List<NodeId>> store,
      BooleanSupplier isDowned,
      HealthMonitor health) {
    FitnessView view = new FitnessView();
    SystemActors.start(
        system,
        Behaviors.setup(context -> new FitnessActor(context, store, isDowned, view, health)),
        "troupe-fitness",
        DISPATCHER);
    return view;
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Tick.class, this::onTick)
        .onMessage(FitnessNote.class, this::onNote)
        .build();
  }

  private Behavior<Object> onTick(Tick tick) {
    long now = now();
    watch.setDowned(isDowned.getAsBoolean());
    List<NodeId> asked =
        watch.look(
            store.get(), reached(), host::supportFor, Duration.ofNanos(now - tick.dueNanos()), now);
    if (!asked.isEmpty()) {
      String question = watch.question(now).write();
      asked.forEach(node -> notes.send(node, FitnessNote.TOPIC, question));
    }
    problems = watch.problems();
    logMissedNodes();
    view.set(watch.fitness());
    tickLater();
    return this;
  }

  private Behavior<Object> onNote(FitnessNote note) {
    watch.onNote(note);
    if (note.isQuestion()) {
      notes.send(note.sender(), FitnessNote.TOPIC, watch.answer(note, reached(), now()).write());
    }
    return this;
  }

  private void logMissedNodes() {
    List<NodeId> missed = watch.missedNodes();
    if (!missed.isEmpty() && !missed.equals(logged)) {
      LOG.info(
          "node {} does not reach {}, although other nodes do: it leaves its shards to them",
          self,
          missed);
    }
    logged = missed;
  }

  private Set<NodeId> reached() {
    Set<NodeId> nodes = new HashSet<>(host.reachablePeers().keySet());
    nodes.add(self);
    return nodes;
  }

  /** Not by a timer of this actor, which a test's manual time would make late. */
  private void tickLater() {
    long now = now();
    long least = (watch.isUnsettled(now) ? UNSETTLED : AT_REST).toNanos();
    long pause = least + random.nextLong(least);
    ActorRef<Object> actor = getContext().getSelf();
    host.scheduler()
        .scheduleOnce(
            Duration.ofNanos(pause),
            () -> actor.tell(new Tick(now + pause)),
            getContext().getExecutionContext());
  }

  private long now() {
    return host.surroundings().nanoTime();
  }
}
