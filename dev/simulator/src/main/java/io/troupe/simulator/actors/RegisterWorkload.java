package io.troupe.simulator.actors;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.HostTerm;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/**
 * Clients at all nodes talk to a few {@link RegisterEntity}s. What they see must be linearizable
 * (L1), and no entity may run twice (I30) or get the requests of a node out of order (I31).
 */
final class RegisterWorkload implements Workload {
  private static final String CLIENTS = "clients";

  private final StoreSimulation world;
  private final ActorScenario scenario;

  private final boolean runsOnce;

  private final EntityClients clients;
  private final Readers readers;
  private final LateRequests lateRequests;
  private final Map<String, Place> newest = new HashMap<>();

  /** The number of the last request that was begun, by entity and client. */
  private final Map<String, Long> lastRequests = new HashMap<>();

  RegisterWorkload(StoreSimulation world) {
    this.world = world;
    this.scenario = world.scenario().first();
    this.runsOnce = world.scenario().runsEntitiesOnce();
    // None, half or all requests are sent under the lease. Without leases they wait for a quorum.
    RandomGenerator random = world.stream("under the lease");
    int halves = runsOnce || !world.scenario().hasLeases() ? random.nextInt(3) : 0;
    this.clients =
        new EntityClients(world, world.stream("clients"), () -> random.nextInt(2) < halves);
    this.readers = new Readers(world, clients, world.stream("readers"));
    this.lateRequests = new LateRequests(world::fail);
  }

  @Override
  public void start(Boot boot) {
    if (world.has(Ingredient.READERS)) {
      readers.init(boot.system(), boot::isOver);
    }
    Behavior<String> listener =
        Behaviors.receiveMessage(answer -> {
          String[] parts = answer.split("/", -1);
          if (!boot.isOver()) {
            clients.answered(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
          }
          return Behaviors.same();
        });
    ActorRef<String> answers = boot.system().systemActorOf(listener, CLIENTS, Props.empty());
    var type =
        Entity.of(
            RegisterEntity.KEY,
            it ->
                Behaviors.<String>setup(actor ->
                    RegisterEntity.create(
                        it, new Place(it.getEntityId(), actor.getSelf(), boot, answers))));
    clients.useRegion(boot.node(), ReplicatedSharding.get(boot.system()).init(type));
  }

  /** One life of an entity on a node. */
  private final class Place implements RegisterEntity.Place {
    private final String entity;
    private final HostTerm term;
    private final Boot boot;
    private final ActorRef<String> clientsHere;
    private boolean hasBegun;

    private Place(String entity, ActorRef<?> self, Boot boot, ActorRef<String> clientsHere) {
      this.entity = entity;
      this.term = HostTerm.of(self.path()).orElseThrow();
      this.boot = boot;
      this.clientsHere = clientsHere;
    }

    /** I30: once it has begun to run elsewhere, an entity begins nothing here. */
    @Override
    public void begins(String request, long before) {
      if (boot.isOver()) {
        return;
      }
      world.trace().record(boot.node().value(), "entity " + entity, request + " finds " + before);
      world.runsOnLeader(boot, term, entity);
      if (!hasBegun) {
        hasBegun = true;
        newest.put(entity, this);
        StoreNode store = StoreNode.get(boot.system());
        lateRequests.recovered(RegisterEntity.KEY.name() + "|" + entity, store, term);
        readers.recovered(entity, store, term);
      }
      Place now = newest.getOrDefault(entity, this);
      if (runsOnce && now != this) {
        world.fail("I30", entity + " runs on " + now.boot.node() + ", and still on " + boot.node());
      } else if (runsOnce) {
        checkOrder(request);
      }
    }

    /** I31: an entity gets the requests of one node in the order in which they were made. */
    private void checkOrder(String request) {
      String[] parts = request.split("/", -1);
      long number = Long.parseLong(parts[1]);
      Long last = lastRequests.put(entity + "/" + parts[2], number);
      if (last != null && last >= number) {
        world.fail("I31", "entity " + entity + " gets " + request + " after request " + last);
      }
    }

    @Override
    public void answer(String client, String request, long before) {
      String answer = request + "/" + before;
      if (client.equals(boot.node().value())) {
        clientsHere.tell(answer);
      } else {
        ReplicaHost.get(boot.system())
            .surroundings()
            .actorAt(ActorWorld.addressOf(new NodeId(client)).toString(), "/system/" + CLIENTS)
            .accept(answer);
      }
    }
  }

  @Override
  public void begin(Duration length) {
    keepBusy(scenario.operationIntervalNanos(), length);
    if (world.stream("hand-overs").nextBoolean()) {
      clients.keepMeetingHandOvers(length.toNanos());
    }
  }

  @Override
  public boolean rewinds() {
    return false;
  }

  @Override
  public void load(Duration length, int bursts) {
    keepBusy(length.toNanos() / 20 / bursts, length);
  }

  private void keepBusy(long intervalNanos, Duration length) {
    long endNanos = world.time().nowNanos() + length.toNanos();
    clients.keepBusy(intervalNanos, endNanos);
    if (world.has(Ingredient.READERS)) {
      readers.keepReading(2 * intervalNanos, endNanos);
    }
  }

  /** Every entity answers at every node. */
  @Override
  public void settle() {
    for (NodeProcess at : world.processes()) {
      long[] requests = new long[EntityClients.ENTITIES];
      world.insist(
          () ->
              Arrays.setAll(
                  requests,
                  it ->
                      clients.isAnswered(requests[it])
                          ? requests[it]
                          : clients.ask(world.node(at.node()), it)),
          () -> Arrays.stream(requests).allMatch(clients::isAnswered),
          () -> "a register does not answer at " + at.node());
    }
  }

  @Override
  public void exercise() {
    if (!world.has(Ingredient.LATE_TYPES)) {
      LeadersAtRest.check(world, /* haveSameTypes= */ true);
    }
    if (!clients.waiting().isEmpty()) {
      world.requireFault("requests are lost: " + clients.waiting());
    }
  }

  @Override
  public void rest() {
    settle();
  }

  @Override
  public void audit() {
    clients.history().check(world.coverage());
  }
}
