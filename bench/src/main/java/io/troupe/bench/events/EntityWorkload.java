package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The loads on entities. There are as many callers as entities, spread over all nodes. */
public final class EntityWorkload implements Workload {
  private static final int TEN_TIMES = 10;
  private static final int MANY_EVENTS_PER_ENTITY = 1000;
  private static final int SLEEPERS_PER_ENTITY = 5;
  private static final int MAX_CREATED = 2_000_000;

  /** The events of {@link Load#AFTER_HISTORY}: ten gigabytes. */
  private static final int HISTORY_EVENTS = Integer.getInteger("bench.history-events", 5_000_000);

  private final Deployment deployment;
  private final int entities;
  private final Path directory;
  private final Application nodes;
  private final Accounts usual;
  private final Accounts leased;
  private final Accounts plain;
  private final Accounts created;
  private final AtomicInteger createdCount = new AtomicInteger();
  private int sleepingCount;
  private int historyEvents;

  /** The events that the last turn of {@link Load#MANY_EVENTS} stored. */
  private long eventsOfTurn;

  /** The second cluster, during a turn of {@link Load#FEW_EVENTS}. */
  private @Nullable EntityWorkload small;

  private int smallCount;
  private long readFromSmall;

  /** Starts the nodes in a new directory, and returns when one entity has answered. */
  public EntityWorkload(Deployment deployment, int entities, Path directory) throws IOException {
    this.deployment = deployment;
    this.entities = entities;
    this.directory = Files.createDirectory(directory);
    this.nodes = new Application(deployment, directory);
    this.usual = new Accounts(nodes, Account.TYPE, "usual", TEN_TIMES * entities);
    this.leased = new Accounts(nodes, Account.UNDER_LEASE, "usual", entities);
    this.plain = new Accounts(nodes, Account.TYPE, Application.WITHOUT_SNAPSHOTS, entities);
    this.created = new Accounts(nodes, Account.TYPE, "new", MAX_CREATED);
    try {
      usual.start(1);
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  @Override
  public void prepare(Load load) throws IOException {
    switch (load) {
      case FIRST_EVENTS, CREATE, SLEEPERS, MORE_SLEEPERS -> {}
      case PERSIST_UNDER_LEASE, ANSWERS_UNDER_LEASE, LOCAL_ANSWERS_UNDER_LEASE ->
          leased.start(entities);
      case WITHOUT_SNAPSHOTS -> plain.start(entities);
      case AFTER_HISTORY -> {
        if (historyEvents == 0) {
          History.fill(nodes, HISTORY_EVENTS);
          historyEvents = HISTORY_EVENTS;
        }
        usual.start(entities);
      }
      case MANY_ENTITIES -> usual.start(TEN_TIMES * entities);
      case MANY_EVENTS -> fill((long) MANY_EVENTS_PER_ENTITY * entities);
      case FEW_EVENTS -> {
        smallCount++;
        small = new EntityWorkload(deployment, entities, directory.resolve("small-" + smallCount));
        // In the middle of the turn it has a tenth of this cluster's events.
        small.fill(events() / TEN_TIMES - eventsOfTurn / 2);
      }
      default -> usual.start(entities);
    }
  }

  private void fill(long events) {
    usual.start(entities);
    ClosedLoop.run(
        entities, () -> events() < events, (caller, number) -> post(caller, caller + number));
  }

  @Override
  public Done run(Load load, double seconds) {
    return switch (load) {
      case FIRST_EVENTS, EVENTS, AFTER_HISTORY -> store(seconds);
      case WITHOUT_SNAPSHOTS ->
          ClosedLoop.run(
              entities, seconds, (caller, number) -> plain.post(caller, nodeOf(caller + number)));
      case PERSIST -> persistAtHome(usual, seconds);
      case PERSIST_UNDER_LEASE -> persistAtHome(leased, seconds);
      case CREATE -> ClosedLoop.run(entities, seconds, this::create);
      case ANSWERS -> answer(usual, seconds);
      case ANSWERS_UNDER_LEASE -> answer(leased, seconds);
      case LOCAL_ANSWERS -> answerAtHome(usual, seconds);
      case LOCAL_ANSWERS_UNDER_LEASE -> answerAtHome(leased, seconds);
      case MANY_ENTITIES ->
          ClosedLoop.run(
              entities,
              seconds,
              (caller, number) -> post(caller + number % TEN_TIMES * entities, caller + number));
      case MANY_EVENTS -> {
        Done done = store(seconds);
        eventsOfTurn = done.operations();
        yield done;
      }
      case FEW_EVENTS -> Objects.requireNonNull(small).store(seconds);
      case SLEEPERS -> createSleepers(SLEEPERS_PER_ENTITY * entities);
      case MORE_SLEEPERS -> createSleepers(TEN_TIMES * SLEEPERS_PER_ENTITY * entities);
      case GROUPS, GROUP, SINGLE_WRITE -> throw new IllegalArgumentException(load.name());
    };
  }

  private Done store(double seconds) {
    return ClosedLoop.run(entities, seconds, (caller, number) -> post(caller, caller + number));
  }

  private CompletionStage<?> post(int entity, int turn) {
    return usual.post(entity, nodeOf(turn));
  }

  private Done persistAtHome(Accounts accounts, double seconds) {
    return ClosedLoop.run(
        1,
        seconds,
        (caller, number) -> accounts.post(number % entities, accounts.home(number % entities)));
  }

  private Done answer(Accounts accounts, double seconds) {
    return ClosedLoop.run(
        entities, seconds, (caller, number) -> accounts.get(caller, nodeOf(caller + number)));
  }

  private Done answerAtHome(Accounts accounts, double seconds) {
    return ClosedLoop.run(
        entities, seconds, (caller, number) -> accounts.get(caller, accounts.home(caller)));
  }

  private CompletionStage<?> create(int caller, int number) {
    return created.post(createdCount.getAndIncrement(), nodeOf(caller + number));
  }

  private Done createSleepers(int count) {
    int target = createdCount.get() + count;
    return ClosedLoop.run(entities, () -> createdCount.get() < target, this::create);
  }

  /**
   * Each caller goes round the nodes. If it stayed at one, those at their entity's node would make
   * most of the requests.
   */
  private int nodeOf(int turn) {
    return turn % nodes.size();
  }

  @Override
  public void tidyUp(Load load) {
    created.stop(IntStream.range(sleepingCount, createdCount.get()));
    sleepingCount = createdCount.get();
    if (load == Load.MANY_ENTITIES) {
      usual.stop(IntStream.range(entities, TEN_TIMES * entities));
    }
    if (small != null) {
      readFromSmall += small.readBack();
      small.close();
      small = null;
    }
  }

  @Override
  public long storedEvents() {
    return small != null ? small.events() : events();
  }

  @Override
  public long sleepingEntities() {
    return sleepingCount;
  }

  private long events() {
    return usual.events() + leased.events() + plain.events() + created.events() + historyEvents;
  }

  @Override
  public long readBack() {
    return readFromSmall
        + nodes
            .store()
            .readJournal()
            .map(
                id ->
                    Stream.of(usual, leased, plain, created)
                        .mapToLong(all -> all.readBack(id))
                        .sum())
            .orElse(0L);
  }

  @Override
  public String settings() {
    return nodes.checkedSettings();
  }

  @Override
  public void close() {
    if (small != null) {
      small.close();
    }
    nodes.close();
  }
}
