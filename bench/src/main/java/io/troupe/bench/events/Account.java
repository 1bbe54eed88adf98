package io.troupe.bench.events;

import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that stores each posting as an event of 500 bytes with a tag, and counts them. */
final class Account extends EventSourcedBehavior<Account.Command, Account.Posted, Account.State> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Account");

  /** The same entity, to which Troupe delivers under the leader's lease. */
  static final EntityTypeKey<Command> UNDER_LEASE = EntityTypeKey.create(Command.class, "Leased");

  static final int SNAPSHOT_EVERY = 100;

  private static final int TAGS = 10;

  /** With the other fields, an event has 500 bytes. */
  private static final int TEXT_LENGTH = 469;

  /** Texts are pieces of this one, so they can be checked, and cannot be compressed away. */
  private static final String TEXTS = randomText(4 << 20);

  /** Marks what Jackson writes as CBOR. */
  interface Cbor {}

  sealed interface Command extends Cbor {}

  record Post(int textId, String text, ActorRef<Reply> replyTo) implements Command {
    static Post random(ActorRef<Reply> replyTo) {
      int textId = ThreadLocalRandom.current().nextInt(TEXTS.length() - TEXT_LENGTH);
      return new Post(textId, TEXTS.substring(textId, textId + TEXT_LENGTH), replyTo);
    }
  }

  /** Stores what the entity lacks of so many events, in one write, and stops it. Safe to repeat. */
  record Fill(int events, ActorRef<Reply> replyTo) implements Command {}

  record Get(ActorRef<Reply> replyTo) implements Command {}

  record Stop(ActorRef<Reply> replyTo) implements Command {}

  /** The number of postings, and the index of the node that runs the entity. */
  record Reply(long count, int node) implements Cbor {}

  record Posted(long number, int textId, String text) implements Cbor {
    static Posted random(long number) {
      int textId = ThreadLocalRandom.current().nextInt(TEXTS.length() - TEXT_LENGTH);
      return new Posted(number, textId, TEXTS.substring(textId, textId + TEXT_LENGTH));
    }

    boolean isIntact() {
      return text.length() == TEXT_LENGTH && TEXTS.startsWith(text, textId);
    }
  }

  record State(long count, String lastText) implements Cbor {}

  private final int node;
  private final boolean hasSnapshots;
  private final int hash;
  private final Set<String> tags;

  Account(PersistenceId id, int node, boolean hasSnapshots) {
    super(id);
    this.node = node;
    this.hasSnapshots = hasSnapshots;
    this.hash = hashOf(id);
    this.tags = Set.of(tagOf(id));
  }

  private static int hashOf(PersistenceId id) {
    return new Random(id.id().hashCode()).nextInt(Integer.MAX_VALUE);
  }

  static String tagOf(PersistenceId id) {
    return Past.tagOf(id.entityId()).orElseGet(() -> tag(hashOf(id) % TAGS));
  }

  /** Returns the tags of all entities but those of the {@link Past}. */
  static List<String> allTags() {
    return IntStream.range(0, TAGS).mapToObj(Account::tag).toList();
  }

  private static String tag(int number) {
    return "accounts-" + number;
  }

  private static String randomText(int bytes) {
    byte[] random = new byte[bytes];
    new Random(1).nextBytes(random);
    return Base64.getEncoder().encodeToString(random);
  }

  @Override
  public State emptyState() {
    return new State(0, "");
  }

  @Override
  public CommandHandler<Command, Posted, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Post.class,
            (state, post) ->
                Effect()
                    .persist(new Posted(state.count() + 1, post.textId(), post.text()))
                    .thenReply(post.replyTo(), this::reply))
        .onCommand(
            Fill.class,
            (state, post) ->
                Effect()
                    .persist(events(state, post.events() - (int) state.count()))
                    .thenStop()
                    .thenReply(post.replyTo(), this::reply))
        .onCommand(Get.class, (state, get) -> Effect().reply(get.replyTo(), reply(state)))
        .onCommand(Stop.class, stop -> Effect().stop().thenReply(stop.replyTo(), this::reply))
        .build();
  }

  private static List<Posted> events(State state, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(next -> Posted.random(state.count() + next))
        .toList();
  }

  private Reply reply(State state) {
    return new Reply(state.count(), node);
  }

  @Override
  public EventHandler<State, Posted> eventHandler() {
    return (state, posted) -> new State(posted.number(), posted.text());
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
