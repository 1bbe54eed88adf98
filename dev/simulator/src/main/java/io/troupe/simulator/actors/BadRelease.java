package io.troupe.simulator.actors;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.FailingEntity;
import io.troupe.sharding.spi.RecoveredStates;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.sharding.spi.StoredViews;
import io.troupe.sharding.spi.StuckDeliveries;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * A release cannot read some events of a {@link Tally}, and an operator follows the manual: finds
 * the entity, mends it several times, undoes mends, opens its view, and drops a send that is stuck.
 * After each step, all reads must show exactly the events that count (I62).
 */
final class BadRelease implements Workload {
  private static final EntityTypeKey<Booking.Asked> TYPE =
      EntityTypeKey.create(Booking.Asked.class, "patient");
  private static final View<String> VIEW = View.of("patients", String.class);
  private static final DurableCall<String, String> CALL =
      DurableCall.of("notice", String.class, String.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String ID = "anna 🙂";
  private static final String PERSISTENCE_ID = TYPE.name() + "|" + ID;

  /** Gets the negated amount of every third event, by a send. */
  private static final String RECEIVER = "ben";

  /** The event whose send is stuck. */
  private static final long DROPPED = 3;

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final Set<Long> unreadable = new HashSet<>();

  /** The amounts that count. The amount of an event is its sequence number. */
  private final NavigableSet<Long> counted = new TreeSet<>();

  private long newest;

  BadRelease(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("bad release");
  }

  @Override
  public void start(Boot boot) {
    ActorRef<String> nobody = boot.system().ignoreRef();
    ReplicatedSharding sharding = ReplicatedSharding.get(boot.system());
    sharding.serve(
        CALL, (request, key) -> CompletableFuture.completedFuture(request), CallKind.MAIL.policy());
    sharding.init(
        Entity.of(TYPE, it -> new Tally(it, unreadable::contains))
            .withEntityProps(MailboxSelector.bounded(4)),
        DurableEffects.ofEvents(TYPE, Long.class, String.class)
            .on(Long.class, (state, amount, out) -> follow(amount, nobody, out))
            .view(VIEW, (state, rows) -> rows.put(ViewKey.of("all"), state)));
  }

  private static void follow(long amount, ActorRef<String> nobody, Outbox<Booking.Asked> out) {
    if (amount % 3 == 1) {
      out.schedule("t" + amount, Duration.ofHours(1), Tally.read(nobody));
    } else if (amount % 3 == 2) {
      out.call(CALL, "c" + amount);
    } else if (amount > 0) {
      out.send(TYPE, RECEIVER, Tally.add(-amount, nobody));
    }
  }

  @Override
  public void exercise() {
    world.noteFault();
    dropStuckSend();
    for (int round = 0; round < 3; round++) {
      write(random.nextInt(2, 5));
      long to = Objects.requireNonNull(counted.floor(newest - random.nextInt(1, 6)));
      List<Long> takenBack = mendTo(to);
      if (random.nextInt(3) == 0) {
        write(1);
        mend(Mend.undo(TYPE.name()));
        counted.addAll(takenBack);
        audit();
      }
    }
    failToRecover();
    world.count(StoreCase.BAD_RELEASE_MENDED);
  }

  private void dropStuckSend() {
    unreadable.add(-DROPPED);
    write(7);
    Supplier<List<StoredDelivery>> stuck =
        () ->
            ask(at ->
                    StuckDeliveries.readAll(at.system(), DeliveryFilter.ALL, Optional.empty(), 100)
                        .orElseThrow())
                .items()
                .stream()
                .filter(it -> it.persistenceId().equals(PERSISTENCE_ID) && it.failures() > 0)
                .toList();
    world.insist(() -> {}, () -> !stuck.get().isEmpty(), () -> "no send is listed as failing");
    long number = stuck.get().get(0).number();
    done(admin -> admin.dropDelivery(TYPE.name(), ID, number));
    audit();
    unreadable.clear();
  }

  /** The snapshot of a mend hides the bad event, and the undo of that mend shows it again. */
  private void failToRecover() {
    write(Tally.hasSnapshotAt(newest + 2) ? 3 : 2);
    unreadable.add(newest);
    Map<String, String> found =
        done(admin -> admin.findFailing(TYPE.name(), Optional.empty(), it -> {})).failing();
    expect("the search", found.keySet(), Set.of(ID));
    mendTo(newest - 1);
    mend(Mend.undo(TYPE.name()));
    world.insist(
        () -> world.anyProcess(random).sharding().entityRefFor(TYPE, ID).ask(Tally::read, TIMEOUT),
        () -> failing().equals(List.of(newest)) && summary().failure().isPresent(),
        () -> "the nodes name the events " + failing() + ", and the view is " + summary());
    done(admin -> admin.leaveOutOfView(VIEW.name(), TYPE.name(), ID));
    expect("the view", rows().keySet(), Set.of(RECEIVER));
    expect("the list of views", summary().leftOutIds(), List.of(PERSISTENCE_ID));
    unreadable.clear();
    counted.add(newest);
    write(1);
    audit();
  }

  /** Returns the events that it has taken back. */
  private List<Long> mendTo(long to) {
    Mend mend = Mend.toEvent(TYPE.name(), to).keepingTimers();
    var last = ask(at -> EntityReader.of(at.system(), PERSISTENCE_ID).orElseThrow().mends());
    if (last.stream().anyMatch(it -> it.to().orElseThrow() == to)) {
      return mendTo(newest - 1); // the same mend may count as a repeat
    }
    List<String> notes = mend(mend).notes();
    for (long event = 1; event <= newest; event++) {
      String note =
          "event "
              + event
              + List.of(" has sent to .*", " has set its timer .* still waits", " has the call .*")
                  .get((int) (event % 3));
      expect(notes + " for " + event, notes.stream().anyMatch(it -> it.matches(note)), event > to);
    }
    List<Long> takenBack = List.copyOf(counted.tailSet(to, false));
    counted.removeAll(takenBack);
    expect("a repeat", plan(mend).unchanged().keySet(), Set.of(ID));
    if (to + 1 < newest) {
      expect(
          "a plan to a bad event",
          plan(Mend.toEvent(TYPE.name(), to + 1).keepingTimers()).refused().keySet(),
          Set.of(ID));
    }
    expect(
        "the list of mended entities",
        ask(at -> viewsAt(at).mended(TYPE.name(), 9, Optional.empty())).ids(),
        List.of(ID));
    audit();
    return takenBack;
  }

  private Mend.Plan plan(Mend mend) {
    return done(admin -> admin.planMend(mend, List.of(ID), it -> {}));
  }

  private Mend.Change mend(Mend mend) {
    Mend.Plan plan = plan(mend);
    expect(
        plan.toString(),
        done(admin -> admin.mend(mend, plan.versions(), it -> {})).mended(),
        List.of(ID));
    return plan.changes().get(0);
  }

  private void write(int events) {
    for (int i = 0; i < events; i++) {
      long amount = ++newest;
      ask(at ->
          at.sharding()
              .entityRefOnce(TYPE, ID, "key " + amount)
              .<String>ask(to -> Tally.add(amount, to), TIMEOUT));
      counted.add(amount);
    }
    world.pass(Duration.ofSeconds(1)); // a snapshot may follow
  }

  @Override
  public void audit() {
    List<Long> sent =
        LongStream.rangeClosed(1, newest)
            .filter(it -> it % 3 == 0 && it != DROPPED)
            .mapToObj(it -> -it)
            .toList();
    world.insist(
        () -> {},
        () -> amountsOf(RECEIVER).equals(sent),
        () -> "the sends " + sent + " do not arrive");
    expect("the view", Tally.amountsIn(rows().getOrDefault(ID, "")), List.copyOf(counted));
    expect("the entity", amountsOf(ID), List.copyOf(counted));
    expect("the list of failing entities", failing(), List.of());
    long event = List.copyOf(counted).get(random.nextInt(counted.size()));
    var after = ask(at -> new RecoveredStates(at.system()).after(PERSISTENCE_ID, event));
    var before = ask(at -> new RecoveredStates(at.system()).before(PERSISTENCE_ID, event));
    expect(
        "the history",
        Tally.amountsIn("" + after.value()),
        List.copyOf(counted.headSet(event, true)));
    expect(
        "the history", Tally.amountsIn("" + before.value()), List.copyOf(counted.headSet(event)));
  }

  private List<Long> amountsOf(String id) {
    return Tally.amountsIn(
        ask(at -> at.sharding().entityRefFor(TYPE, id).<String>ask(Tally::read, TIMEOUT)));
  }

  private Map<String, String> rows() {
    return ask(at -> Views.get(at.system()).read(VIEW.all())).rows().stream()
        .collect(Collectors.toMap(ViewRow::entityId, ViewRow::value));
  }

  private StoredViews.Summary summary() {
    return ask(at -> viewsAt(at).list()).stream()
        .filter(it -> it.name().equals(VIEW.name()))
        .findAny()
        .orElseThrow();
  }

  private static StoredViews viewsAt(NodeProcess at) {
    return StoredViews.ofOpenStore(at.system()).orElseThrow();
  }

  /** Returns the events at which the nodes say that recoveries fail. */
  private List<Long> failing() {
    return world.processes().stream()
        .flatMap(at -> StoreMetrics.get(at.system()).failingEntities().stream())
        .map(FailingEntity::sequenceNr)
        .toList();
  }

  private <T> T ask(Function<NodeProcess, CompletionStage<? extends T>> read) {
    return world.answerOf(random, read);
  }

  private <T> T done(Function<ShardingAdmin, CompletionStage<AdminResult<T>>> job) {
    return world.done(random, job);
  }

  private void expect(String what, Object found, Object expected) {
    world.expect("I62", what, found, expected);
  }
}
