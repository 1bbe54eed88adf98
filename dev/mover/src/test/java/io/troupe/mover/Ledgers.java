package io.troupe.mover;

import bank.CborSerializable;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotSuccess;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Entities that use Pekko Persistence in the ways that a copy can get wrong. The state of each is
 * the text of all its amounts, so it shows an event that is lost, repeated, changed or out of
 * order.
 */
public final class Ledgers {
  /** The adapter of the classic ledgers, for the section of a journal. */
  static final String ADAPTERS =
      """
      {
        event-adapters.booked = "io.troupe.mover.Ledgers$BookedAdapter"
        event-adapter-bindings { "io.troupe.mover.Ledgers$Booked" = booked }
      }
      """;

  static final String SERIALIZERS =
      """
      pekko.actor.serializers.former = "io.troupe.mover.Ledgers$FormerSerializer"
      pekko.actor.serialization-bindings { "io.troupe.mover.Ledgers$Former" = former }
      """;

  /** Amounts from here on have the tag "late". */
  static final long LATE = 100_000;

  static final Set<String> TAGS = Set.of("most", "even", "early", "late");
  static final String STATE_TAG = "notes";
  static final String PIONEER_TAG = "pioneer";

  private Ledgers() {}

  /** A persistence id is a kind, {@code |} and a name. */
  enum Kind {
    /** Typed. Its adapter stores cents with the manifest v2, and reads no manifest as euros. */
    CENTS,
    /** Typed. Its adapter reads each event as two. */
    HALVES,
    /** Typed. Saves a snapshot after five events, and deletes older events and snapshots. */
    RETAINED,
    /** Classic. Saves and deletes snapshots, and keeps its events. */
    CLASSIC,
    /** Classic. The journal's adapter reads each event as two. */
    CLASSIC_HALVES,
    /** Classic. Deletes all its events when it has saved a snapshot. */
    PURGING,
    /** Typed. No other kind has its tag, so it can move alone. */
    PIONEER,
    STATE,
    TAGGED_STATE;

    static Kind of(String id) {
      return valueOf(id.substring(0, id.indexOf('|')));
    }

    String id(Object name) {
      return this + "|" + name;
    }

    boolean isClassic() {
      return this == CLASSIC || this == CLASSIC_HALVES || this == PURGING;
    }

    boolean isState() {
      return this == STATE || this == TAGGED_STATE;
    }

    boolean deletesEvents() {
      return this == RETAINED || this == PURGING;
    }

    Set<String> tagsOf(long amount) {
      return this == PIONEER ? Set.of(PIONEER_TAG) : Ledgers.tagsOf(amount);
    }

    /** Returns what a recovery adds to the state for one stored amount. */
    String recovered(long amount) {
      boolean splits = this == HALVES || this == CLASSIC_HALVES;
      return splits ? amount / 2 + " " + (amount - amount / 2) + " " : amount + " ";
    }
  }

  enum Action {
    GET,
    ADD,
    /** Adds as the first release did: in euros, and without a manifest. */
    ADD_EUROS,
    /** Adds a classic event with a field that its class has lost. */
    ADD_WITH_NOTE,
    /** Adds a classic event whose class is gone, and which a recovery skips. */
    ADD_RETIRED,
    SAVE_SNAPSHOT,
    /** Deletes the snapshot from which the entity has recovered. */
    DELETE_SNAPSHOT
  }

  record Command(Action action, long amount, ActorRef<Ledger> replyTo) {}

  /**
   * What an entity has recovered.
   *
   * @param number its last sequence number or revision; 0 for a state that is deleted
   * @param snapshot the number of the snapshot that a classic entity was offered, or 0
   */
  record Ledger(String amounts, long number, long snapshot) {}

  /** Some amounts have several tags, and some have none. */
  static Set<String> tagsOf(long amount) {
    Set<String> tags = new HashSet<>();
    if (amount % 7 != 0) {
      tags.add("most");
    }
    if (amount % 2 == 0) {
      tags.add("even");
    }
    if (amount < 10 || amount >= LATE) {
      tags.add(amount < 10 ? "early" : "late");
    }
    return tags;
  }

  static Behavior<Command> typed(String id, Action action) {
    return Behaviors.setup(context ->
        Kind.of(id).isState()
            ? new Durable(id, context)
            : new Typed(id, action == Action.ADD_EUROS, context));
  }

  static Props classic(String id) {
    return Props.create(Classic.class, () -> new Classic(id));
  }

  private static final class Typed extends EventSourcedBehavior<Command, Long, String> {
    private final Kind kind;
    private final boolean isFirstRelease;
    private final ActorContext<Command> context;

    Typed(String id, boolean isFirstRelease, ActorContext<Command> context) {
      super(PersistenceId.ofUniqueId(id));
      this.kind = Kind.of(id);
      this.isFirstRelease = isFirstRelease;
      this.context = context;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Command, Long, String> commandHandler() {
      return (state, command) ->
          (command.action() == Action.GET ? Effect().none() : Effect().persist(command.amount()))
              .thenReply(command.replyTo(), now -> new Ledger(now, lastSequenceNumber(context), 0));
    }

    @Override
    public EventHandler<String, Long> eventHandler() {
      return (state, amount) -> state + amount + " ";
    }

    @Override
    public Set<String> tagsFor(Long amount) {
      return kind.tagsOf(amount);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return kind == Kind.RETAINED
          ? RetentionCriteria.snapshotEvery(5, 1).withDeleteEventsOnSnapshot()
          : RetentionCriteria.disabled();
    }

    @Override
    public EventAdapter<Long, Long> eventAdapter() {
      return new EventAdapter<>() {
        @Override
        public Long toJournal(Long amount) {
          return isFirstRelease ? amount / 100 : amount;
        }

        @Override
        public String manifest(Long amount) {
          return isFirstRelease ? "" : "v2";
        }

        @Override
        public EventSeq<Long> fromJournal(Long stored, String manifest) {
          long amount = manifest.equals("v2") ? stored : 100 * stored;
          return kind == Kind.HALVES
              ? EventSeq.create(List.of(amount / 2, amount - amount / 2))
              : EventSeq.single(amount);
        }
      };
    }
  }

  private static final class Durable extends DurableStateBehavior<Command, String> {
    private final Kind kind;
    private final ActorContext<Command> context;

    Durable(String id, ActorContext<Command> context) {
      super(PersistenceId.ofUniqueId(id));
      this.kind = Kind.of(id);
      this.context = context;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public String tag() {
      return kind == Kind.TAGGED_STATE ? STATE_TAG : "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Command, String>
        commandHandler() {
      return (state, command) -> {
        var effect =
            command.action() == Action.ADD
                ? Effect().persist(state + command.amount() + " ")
                : Effect().none();
        return effect.thenReply(
            command.replyTo(),
            now -> new Ledger(now, now.isEmpty() ? 0 : lastSequenceNumber(context), 0));
      };
    }
  }

  /** The event of a classic ledger, before and after its adapter. */
  public record Booked(long amount, boolean splits) implements CborSerializable {}

  /** Stands for an event that an earlier release of the application has written. */
  public record Former(String manifest, long amount) {}

  /** Is read in the place of a retired event. No serializer writes it. */
  private record Retired() {}

  /** Writes what an earlier release wrote, and reads it as the present release does. */
  public static final class FormerSerializer extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return 7_700;
    }

    @Override
    public String manifest(Object event) {
      return ((Former) event).manifest();
    }

    @Override
    public byte[] toBinary(Object event) {
      return (((Former) event).amount() + " with a note").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
      long amount = Long.parseLong(new String(bytes, StandardCharsets.UTF_8).split(" ")[0]);
      return manifest.equals("retired") ? new Retired() : new Booked(amount, false);
    }
  }

  /** Changes each event, so that an event shows if it is adapted twice or loses its manifest. */
  public static final class BookedAdapter
      implements org.apache.pekko.persistence.journal.EventAdapter {
    @Override
    public String manifest(Object event) {
      return "tenfold";
    }

    @Override
    public Object toJournal(Object event) {
      Booked booked = (Booked) event;
      return new Tagged(new Booked(10 * booked.amount(), booked.splits()), tagsOf(booked.amount()));
    }

    @Override
    public org.apache.pekko.persistence.journal.EventSeq fromJournal(
        Object event, String manifest) {
      Booked stored = (Booked) event;
      long amount = manifest.equals("tenfold") ? stored.amount() / 10 : stored.amount();
      return stored.splits()
          ? org.apache.pekko.persistence.journal.EventSeq.create(
              new Booked(amount / 2, false), new Booked(amount - amount / 2, false))
          : org.apache.pekko.persistence.journal.EventSeq.single(new Booked(amount, false));
    }
  }

  private static final class Classic extends AbstractPersistentActor {
    private final String id;
    private String amounts = "";
    private long snapshot;
    private ActorRef<Ledger> replyTo;

    Classic(String id) {
      this.id = id;
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(Booked.class, booked -> amounts += booked.amount() + " ")
          .match(
              SnapshotOffer.class,
              offer -> {
                amounts = (String) offer.snapshot();
                snapshot = offer.metadata().sequenceNr();
              })
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(Command.class, this::handle)
          .match(
              SaveSnapshotSuccess.class,
              saved -> Kind.of(id) == Kind.PURGING,
              saved -> deleteMessages(saved.metadata().sequenceNr()))
          .match(SaveSnapshotSuccess.class, saved -> reply())
          .match(DeleteMessagesSuccess.class, deleted -> reply())
          .match(DeleteSnapshotSuccess.class, deleted -> reply())
          .build();
    }

    private void handle(Command command) {
      replyTo = command.replyTo();
      switch (command.action()) {
        case ADD ->
            persist(
                new Booked(command.amount(), Kind.of(id) == Kind.CLASSIC_HALVES), done -> reply());
        case ADD_WITH_NOTE ->
            persist(
                new Tagged(new Former("noted", command.amount()), tagsOf(command.amount())),
                done -> reply());
        case ADD_RETIRED -> persist(new Former("retired", command.amount()), done -> reply());
        case SAVE_SNAPSHOT -> saveSnapshot(amounts);
        case DELETE_SNAPSHOT -> deleteSnapshot(snapshot);
        default -> reply();
      }
    }

    private void reply() {
      replyTo.tell(new Ledger(amounts, lastSequenceNr(), snapshot));
    }
  }
}
