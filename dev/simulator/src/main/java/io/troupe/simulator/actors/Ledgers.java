package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.simulator.actors.Chapter.Whim;
import io.troupe.simulator.actors.Model.Reading;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * Starts the {@link Ledger}s with their drawn traits, and reads and erases them. It also sends them
 * plain notes, of which none may arrive twice (I19). Each answer must be current (I18).
 */
final class Ledgers implements Workload {
  /** The persistence ids of the ledgers that all workloads use. */
  static final List<String> KEPT =
      List.of("events|a", "events|b", "events|c", "state|d", "state|e");

  static final List<String> ERASED = List.of("events|x", "state|y");
  static final List<String> BUSY = Stream.concat(KEPT.stream(), ERASED.stream()).toList();
  static final List<String> ALL =
      Stream.concat(
              BUSY.stream(),
              IntStream.range(0, 15)
                  .mapToObj(
                      it -> (it % 3 == 0 ? "state|" : "events|") + it + "ä /%+".repeat(it % 2)))
          .toList();

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final Erasures erasures;
  private final int eventsPerSnapshot;
  private final boolean remembers;
  private final boolean backsOff;
  private final Set<Object> notes = new HashSet<>();
  private long commands;

  Ledgers(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("ledgers");
    this.erasures = new Erasures(world, StoreCase.ENTITY_ERASED);
    this.eventsPerSnapshot = List.of(3, 15, 1_000).get(random.nextInt(3));
    this.remembers = random.nextInt(3) == 0 && world.has(Ingredient.TRAITS);
    this.backsOff = random.nextBoolean();
  }

  @Override
  public void start(Boot boot) {
    boot.chapters().add(new Notes(world));
    init(
        boot,
        Ledger.EVENTS,
        DurableEffects.ofEvents(Ledger.EVENTS, String.class, String.class)
            .on(String.class, (book, row, out) -> followRow(boot, "events|", book, out)));
    init(
        boot,
        Ledger.STATE,
        DurableEffects.ofState(Ledger.STATE, String.class)
            .on(Object.class, (book, command, out) -> followRow(boot, "state|", book, out)));
  }

  private <E> void init(
      Boot boot, EntityTypeKey<Object> type, DurableEffects<Object, E, String> plain) {
    DurableEffects<Object, E, String> effects = plain;
    for (Chapter chapter : boot.chapters()) {
      effects = chapter.declare(effects);
    }
    var settings = ClusterShardingSettings.create(boot.system()).withRememberEntities(remembers);
    ReplicatedSharding.get(boot.system())
        .init(Entity.of(type, it -> create(boot, it)).withSettings(settings), effects);
  }

  private Behavior<Object> create(Boot boot, EntityContext<Object> entity) {
    Behavior<Object> ledger = Behaviors.setup(it -> new Ledger(world, boot, it, entity).behavior());
    Duration pause = Duration.ofMillis(200);
    SupervisorStrategy restart =
        backsOff
            ? SupervisorStrategy.restartWithBackoff(pause, pause, 0)
            : SupervisorStrategy.restart();
    // An interceptor must see the commands that come with a key.
    Behavior<Object> watched = Behaviors.monitor(Object.class, boot.system().ignoreRef(), ledger);
    return world.has(Ingredient.TRAITS) ? Behaviors.supervise(watched).onFailure(restart) : ledger;
  }

  private static void followRow(Boot boot, String type, String book, Outbox<Object> out) {
    for (Chapter chapter : boot.chapters()) {
      if (!Ledger.linesOf(Ledger.lastRowOf(book), chapter.name()).isEmpty()) {
        chapter.follow(type + out.entityId(), Ledger.linesOf(book, chapter.name()), out);
      }
    }
  }

  int eventsPerSnapshot() {
    return eventsPerSnapshot;
  }

  /** Returns how many commands the ledgers have got, other than reads. */
  long commands() {
    return commands;
  }

  /** Call it once for each command. */
  Whim drawWhim(int throwPercent, int stashPercent) {
    commands++;
    int percent = random.nextInt(100);
    if (world.isResting()) {
      return Whim.NONE;
    } else if (percent < throwPercent + stashPercent) {
      return percent < throwPercent ? Whim.THROW : Whim.STASH;
    }
    return percent >= 96 ? Whim.PASSIVATE : Whim.NONE;
  }

  /** Some commands stay for longer than the first attempt of a delivery lasts. */
  Duration drawTimeInStash() {
    return Duration.ofMillis(random.nextInt(5) == 0 ? 3_000 : 300);
  }

  void mayThrowAfterWrite(Whim whim) {
    if (world.has(Ingredient.TRAITS) && whim == Whim.PASSIVATE && random.nextBoolean()) {
      world.count(StoreCase.THREW_WHILE_STOPPING);
      throw new IllegalStateException("the simulated entity fails after its write");
    }
  }

  void noteArrives(String id, Object note) {
    if (!notes.add(note)) {
      world.fail("I19", id + " gets the plain message " + note + " twice");
    }
  }

  @Override
  public void load(Duration length, int bursts) {
    world.spread(random, length, 20L * bursts, this::operate);
  }

  private void operate(NodeProcess at) {
    String id = ALL.get(random.nextInt(ALL.size()));
    int percent = random.nextInt(100);
    if (percent < 4) {
      String erased = percent < 2 || KEPT.contains(id) ? ERASED.get(percent % 2) : id;
      world.model().erasing(erased);
      erasures.begin(at, erased);
    } else if (percent < 25) {
      read(at, KEPT.get(percent % KEPT.size()), book -> {});
    } else {
      Ledger.at(at, id).tell(world.nextId());
    }
  }

  private void read(NodeProcess at, String id, Consumer<String> then) {
    Reading reading = world.model().begin(at, "I18", "its answer");
    Ledger.at(at, id)
        .<String>ask(to -> new Booking.Asked(Ledger.READ, to), Duration.ofSeconds(10))
        // Without an executor, a stage that comes from Scala would take a thread of its own.
        .whenCompleteAsync(
            (book, failure) -> {
              if (book != null && !at.isOver()) {
                reading.sawBook(id, book);
                then.accept(book);
              } else if (failure instanceof AskInterruptedException) {
                world.requireFault("a plain ask is interrupted");
                world.count(TransferCase.PLAIN_ASK_INTERRUPTED);
              }
            },
            Runnable::run);
  }

  /** L2: these ledgers answer. Returns the lines of a chapter, by persistence id. */
  <T> Map<String, T> readAll(List<String> ids, String chapter, Function<List<String>, T> parse) {
    Map<String, T> books = new TreeMap<>();
    Supplier<List<String>> silent =
        () -> ids.stream().filter(id -> !books.containsKey(id)).toList();
    Consumer<String> ask =
        id ->
            read(
                world.anyProcess(random),
                id,
                book -> books.putIfAbsent(id, parse.apply(Ledger.linesOf(book, chapter))));
    world.insist(
        () -> silent.get().forEach(ask),
        () -> silent.get().isEmpty(),
        () -> "no answer of " + silent.get());
    return books;
  }

  @Override
  public void restored(long backupNanos) {
    erasures.restored(backupNanos);
  }

  @Override
  public void settle() {
    erasures.finish(random);
    readAll(ALL, "", List::size);
  }

  @Override
  public void rest() {
    ERASED.forEach(id -> erasures.stopAgain(random, id));
  }

  /** L2, I33: an erasure is done, and then no disk has the entity's id. */
  @Override
  public void exercise() {
    String id = ALL.get(BUSY.size() + 1 + 2 * random.nextInt(7));
    world.pass(Duration.ofSeconds(4)); // a note may be in its stash
    boolean hasData = world.model().ids().contains(id) && world.model().of(id).highest() > 0;
    world.model().erasing(id);
    String type = Ledger.typeOf(id).name();
    Function<ShardingAdmin, CompletionStage<AdminResult<List<NodeId>>>> erase =
        admin -> admin.erase(type, Ledger.entityIdOf(id), it -> {});
    if (hasData) {
      world.done(random, erase);
    } else if (!(world.get(erase.apply(world.anyProcess(random).admin()))
        instanceof AdminResult.Done)) {
      return; // an unknown id is refused
    }
    world.requireOnNoDisk(id);
  }
}
