package io.troupe.bench.events;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that stores each {@link Order} as a JSON event with a tag, and counts them. */
final class Account extends EventSourcedBehavior<Account.Command, Account.Posted, Account.State> {

  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Account");

  /** The same entity, to which Troupe delivers under the leader's lease. */
  static final EntityTypeKey<Command> UNDER_LEASE = EntityTypeKey.create(Command.class, "Leased");

  static final int SNAPSHOT_EVERY = 100;

  private static final int TAGS = 10;

  /** Marks what Jackson writes as CBOR. */
  interface Cbor {}

  /** Marks what Jackson writes as JSON. */
  interface Json {}

  sealed interface Command extends Cbor {}

  record Post(int id, Order order, ActorRef<Reply> replyTo) implements Command {}

  /** Stores the orders with these ids in one write. */
  record PostAll(List<Integer> ids, ActorRef<Reply> replyTo) implements Command {}

  record Get(ActorRef<Reply> replyTo) implements Command {}

  record Stop(ActorRef<Reply> replyTo) implements Command {}

  /**
   * @param count of the entity's events
   * @param lastId of the order in the last event
   */
  record Reply(String entityId, long count, int lastId) implements Cbor {}

  record Posted(long number, int id, Order order) implements Json {
    boolean isIntact() {
      return Order.of(id).equals(order);
    }
  }

  /**
   * @param last the last order, or none
   */
  record State(long count, int lastId, List<Order> last) implements Json {}

  private final boolean hasSnapshots;
  private final int hash;
  private final String entityId;
  private final Set<String> tags;

  Account(PersistenceId id, boolean hasSnapshots) {
    super(id);
    this.hasSnapshots = hasSnapshots;
    this.hash = hashOf(id);
    this.entityId = id.entityId();
    this.tags = Set.of(tagOf(id));
  }

  private static int hashOf(PersistenceId id) {
    return new Random(id.id().hashCode()).nextInt(Integer.MAX_VALUE);
  }

  static String tagOf(PersistenceId id) {
    return LiveQuery.tagOf(id.entityId()).orElseGet(() -> tag(hashOf(id) % TAGS));
  }

  private static String tag(int number) {
    return "accounts-" + number;
  }

  @Override
  public State emptyState() {
    return new State(0, 0, List.of());
  }

  @Override
  public CommandHandler<Command, Posted, State> commandHandler() {
    return (state, command) ->
        switch (command) {
          case Post(int id, Order order, ActorRef<Reply> replyTo) ->
              Effect()
                  .persist(new Posted(state.count() + 1, id, order))
                  .thenReply(replyTo, this::reply);
          case PostAll(List<Integer> ids, ActorRef<Reply> replyTo) ->
              Effect().persist(events(state, ids)).thenReply(replyTo, this::reply);
          case Get(ActorRef<Reply> replyTo) -> Effect().reply(replyTo, reply(state));
          case Stop(ActorRef<Reply> replyTo) -> Effect().stop().thenReply(replyTo, this::reply);
        };
  }

  private static List<Posted> events(State state, List<Integer> ids) {
    return IntStream.range(0, ids.size())
        .mapToObj(i -> new Posted(state.count() + i + 1, ids.get(i), Order.of(ids.get(i))))
        .toList();
  }

  private Reply reply(State state) {
    return new Reply(entityId, state.count(), state.lastId());
  }

  @Override
  public EventHandler<State, Posted> eventHandler() {
    return (state, posted) -> new State(state.count() + 1, posted.id(), List.of(posted.order()));
  }

  @Override
  public Set<String> tagsFor(Posted event) {
    return tags;
  }

  /** Each entity begins at another place, or all snapshots would fall into the same second. */
  @Override
  public boolean shouldSnapshot(State state, Posted event, long sequenceNr) {
    return hasSnapshots && (sequenceNr + hash) % SNAPSHOT_EVERY == 0;
  }
}
