package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewPage;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.StoreScenario.Outage;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One run of entities with a view, under the faults of a {@link TransferScenario}, with erasures
 * and perhaps a restore. Some processes start without the view or with another version of it, as in
 * a rolling upgrade, so that shards mark entities, drop the view and build it again. No page may
 * lag, and at rest the view must equal the function of the stored states (I45).
 */
public final class ViewSimulation extends OutageWorld {

  /** Something that must happen sometimes in a suite of these runs (L4). */
  public enum Case {
    PAGE_CHECKED,
    READ_REFUSED_DURING_BUILD,
    WRITTEN_WITHOUT_VIEW,
    WRITTEN_WITH_OTHER_VERSION,
    ENTITY_ERASED,
    VIEW_RESTORED
  }

  private static final List<String> IDS =
      IntStream.range(0, 24).mapToObj(i -> (i % 3 == 0 ? "state|" : "events|") + i).toList();

  /** Nothing here depends on how long an outage lasts beyond this. */
  private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(15);

  private static final Duration BURST = Duration.ofSeconds(2);

  private final TransferScenario scenario;
  private final ShardOperator operator;
  private final BackupOperator backups;
  private final RandomGenerator choice;

  /** The last number that each entity has seen stored; none for one that may have been erased. */
  private final Map<String, Long> acknowledged = new TreeMap<>();

  private final Set<String> erased = new TreeSet<>();
  private final IdentityHashMap<ActorSystem<?>, List<View<Long>>> declared =
      new IdentityHashMap<>();

  /** The version that all nodes have in the end. Half of the runs roll back to the first. */
  private final View<Long> view;

  private boolean isUpgraded;
  private long lastNumber;

  ViewSimulation(TransferScenario scenario, Optional<Appendable> traceSink) {
    super(setupOf(scenario, "views.conf"), traceSink);
    Seed seed = new Seed(scenario.first().recipe().seed());
    this.scenario = scenario;
    this.operator = new ShardOperator(this, scenario.first(), seed.stream("operator"));
    this.backups = new BackupOperator(this, seed);
    this.choice = seed.stream("views");
    this.view = seed.stream("version").nextBoolean() ? Gauge.FIRST : Gauge.SECOND;
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    List<View<Long>> views = isUpgraded ? List.of(view) : drawRelease();
    boolean hasOnlyOther = !views.isEmpty() && !views.contains(view);
    int life = node(node).lives();
    Gauge.init(
        system,
        views,
        new Gauge.Place() {
          @Override
          public long next() {
            return ++lastNumber;
          }

          @Override
          public void stored(String id, long number) {
            if (!isOver(node, life) && !erased.contains(id)) {
              acknowledged.merge(id, number, Math::max);
              coverage().count(Case.WRITTEN_WITHOUT_VIEW.name(), views.isEmpty() ? 1 : 0);
              coverage().count(Case.WRITTEN_WITH_OTHER_VERSION.name(), hasOnlyOther ? 1 : 0);
            }
          }
        });
    declared.put(system, views);
    return node;
  }

  private List<View<Long>> drawRelease() {
    return switch (choice.nextInt(8)) {
      case 0 -> List.of();
      case 1, 2 -> List.of(Gauge.FIRST);
      case 3, 4 -> List.of(Gauge.SECOND);
      default -> List.of(Gauge.FIRST, Gauge.SECOND);
    };
  }

  private List<View<Long>> viewsOf(NodeProcess process) {
    return declared.getOrDefault(process.system(), List.of());
  }

  @Override
  void begin() {
    loadWithin(scenario.first().horizonNanos(), 150);
    if (scenario.first().moves()) {
      operator.keepDraining(scenario.first().horizonNanos());
    }
  }

  private void loadWithin(long nanos, int operations) {
    for (int i = 0; i < operations; i++) {
      time().after(choice.nextLong(nanos), this::operate);
    }
  }

  private void operate() {
    ActorNode<NodeId> node = all().get(choice.nextInt(all().size()));
    String id = IDS.get(choice.nextInt(IDS.size()));
    int percent = choice.nextInt(100);
    if (!node.isRunning()) {
      return;
    }
    NodeProcess process = NodeProcess.of(node);
    if (percent < 3) {
      erase(process, id);
    } else if (percent < 80) {
      Gauge.change(process.system(), id);
    } else {
      viewsOf(process).forEach(version -> checkPage(process, version));
    }
  }

  private void erase(NodeProcess process, String id) {
    erased.add(id);
    acknowledged.remove(id);
    sendErasure(process, id, Case.ENTITY_ERASED);
  }

  private void checkPage(NodeProcess process, View<Long> version) {
    Map<String, Long> before = new TreeMap<>(acknowledged);
    Views.get(process.system())
        .read(version.key(ViewKey.of("any")))
        .whenComplete(
            (page, failure) -> {
              if (process.isOver()) {
                return;
              } else if (failure != null) {
                coverage()
                    .count(
                        Case.READ_REFUSED_DURING_BUILD.name(),
                        failure.toString().contains("is being built") ? 1 : 0);
                return;
              }
              count(Case.PAGE_CHECKED);
              page.rows()
                  .forEach(
                      row ->
                          before.computeIfPresent(
                              idOf(row),
                              (id, least) ->
                                  Gauge.valueIn(version, row.value()) >= least ? null : least));
              before.keySet().removeAll(erased);
              if (!before.isEmpty()) {
                fail("I45", "a page lacks the acknowledged writes " + before + ": " + page);
              }
            });
  }

  private static String idOf(ViewRow<?> row) {
    return row.entityType() + "|" + row.entityId();
  }

  @Override
  void renew(ActorNode<NodeId> node) {
    operator.renew(node.id());
  }

  @Override
  void recover() {
    bringAllBack(operator);
    for (Outage outage : scenario.outages()) {
      Duration length = Collections.min(List.of(outage.length(), LONGEST_OUTAGE));
      loadWithin(BURST.plus(length).toNanos(), 60);
      pass(BURST);
      Runnable end = strike(outage);
      pass(length);
      end.run();
    }
    upgrade();
    audit();
    scenario.shardsOfRestore().ifPresent(this::restore);
  }

  /** All nodes get the view, one after the other and under load. */
  private void upgrade() {
    isUpgraded = true;
    for (ActorNode<NodeId> node : all()) {
      loadWithin(BURST.toNanos(), 20);
      if (node.life() != null && !viewsOf(NodeProcess.of(node)).contains(view)) {
        node.crash(Loss.SUFFIX);
      }
      pass(BURST.dividedBy(2));
      node.restart();
      pass(BURST);
    }
  }

  private void restore(int shards) {
    URI target = path("backups").toUri();
    loadWithin(BURST.toNanos(), 30);
    pass(BURST.dividedBy(2));
    backups.take(target, false);
    pass(BURST);
    replaceCluster(shards);
    acknowledged.clear();
    SteppedRestore.run(this, anyProcess(random()), target, Integer.MAX_VALUE);
    loadWithin(BURST.toNanos(), 15);
    pass(BURST);
    audit();
    count(Case.VIEW_RESTORED);
  }

  /** Compares the view with the states, once a late message has changed none of them meanwhile. */
  private void audit() {
    awaitLateRequests();
    for (int attempt = 0; attempt < 10; attempt++) {
      pass(Duration.ofSeconds(5));
      List<ViewRow<Long>> expected = rowsOfStates();
      ViewPage<Long> page =
          answerOf(choice, process -> Views.get(process.system()).read(view.all().limit(1_000)));
      if (page.rows().equals(expected)) {
        return;
      } else if (rowsOfStates().equals(expected)) {
        throw new InvariantViolation(
            "I45", "the view has " + page.rows() + ", and the states give " + expected);
      }
    }
    throw new InvariantViolation("L2", "the states do not come to rest");
  }

  private List<ViewRow<Long>> rowsOfStates() {
    List<ViewRow<Long>> rows = new ArrayList<>();
    for (String id : IDS.stream().sorted().toList()) {
      Optional<EntityReader.Stored> last = answerOf(choice, process -> lastOf(process, id));
      last.map(stored -> (Long) stored.value().get())
          .ifPresent(
              number ->
                  Gauge.keysOf(number)
                      .forEach(
                          key ->
                              rows.add(
                                  new ViewRow<>(
                                      key,
                                      id.substring(0, id.indexOf('|')),
                                      TransferAccount.entityIdOf(id),
                                      Gauge.valueIn(view, number)))));
    }
    rows.sort(Comparator.comparing(ViewRow::key));
    return rows;
  }

  private static CompletionStage<Optional<EntityReader.Stored>> lastOf(
      NodeProcess process, String id) {
    EntityReader reader = EntityReader.of(process.system(), id).orElseThrow();
    return Gauge.hasEvents(id)
        ? reader
            .lastSequenceNr()
            .thenCompose(last -> reader.events(last, 1))
            .thenApply(page -> page.items().stream().findFirst())
        : reader.state();
  }
}
