package io.troupe.simulator.actors;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.base.ProjectionIds;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.simulator.InvariantViolation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Asks for backups at any node and into two targets, also several at once, while {@link
 * OrderedWriter}s write. At the end, each backup in the targets must be one moment (I35), and the
 * chains must equal a full backup (I36).
 */
final class BackupOperator implements Workload {
  private static final int WRITERS = 3;
  private static final long BETWEEN_WRITES_NANOS = Duration.ofMillis(400).toNanos();

  /** While shards are held, each writer goes on without a pause, for so many writes. */
  private static final int BURST = 12;

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final WriteHistory history;
  private final List<OrderedWriter> writers = new ArrayList<>();
  private boolean isWriting;
  private final int[] bursts = new int[WRITERS];
  private List<URI> targets;

  /** The moment at which each backup was asked for, by its target and id, if it was done. */
  private final Map<String, Long> began = new HashMap<>();

  BackupOperator(StoreSimulation world) {
    this.world = world;
    this.history = world.model().facts();
    this.random = world.stream("backups");
    this.targets = List.of(world.path("often").toUri(), world.path("seldom").toUri());
    if (world.has(Ingredient.SCHEDULE)) {
      world.configureAll(
          "troupe.sharding.backup { target = \"%s\", interval = 1s, full-interval = 4s, max-rate = 64 KiB }"
              .formatted(targets.get(0)));
      world.after(0, new ScheduleWatcher(world, targets.get(0))::watch);
    }
    IntStream.range(0, WRITERS)
        .forEach(number ->
            writers.add(
                new OrderedWriter(
                    world,
                    "w" + number + "-",
                    history,
                    world.stream("ordered writer " + number),
                    () -> onAcknowledged(number))));
  }

  @Override
  public boolean rewinds() {
    return false;
  }

  @Override
  public void load(Duration length, int weight) {
    isWriting = true;
    long writes = Math.min(length.toNanos() / BETWEEN_WRITES_NANOS, 50);
    writers.forEach(it -> world.spread(random, length, writes, any -> stepIfWriting(it)));
    world.spread(random, length, Math.min(writes / 2, 4L * weight), this::ask);
  }

  private void onAcknowledged(int writer) {
    if (bursts[writer] > 0 && isWriting) {
      bursts[writer]--;
      world.count(BackupCase.WRITTEN_DURING_BACKUP);
      writers.get(writer).step();
    }
  }

  private void ask(NodeProcess at) {
    URI target = targets.get(random.nextInt(4) == 0 ? 1 : 0);
    boolean isFull = random.nextInt(10) == 0;
    long asked = history.now();
    at.admin()
        .backup(target, isFull, progress -> hurryIf(progress.total() == 0))
        .thenAccept(result -> {
          switch (result) {
            case AdminResult.Done<Backup>(Backup backup) -> began.put(target + backup.id(), asked);
            case AdminResult.Refused<Backup> _ -> world.count(BackupCase.BACKUP_REFUSED);
            case AdminResult.Unknown<Backup> _ ->
                world.count(BackupCase.BACKUP_ENDED_WITH_ITS_NODE);
          }
          world.trace().record(at.node().value(), "backup", result);
        });
  }

  private void hurryIf(boolean isHolding) {
    for (int number = 0; isHolding && isWriting && number < WRITERS; number++) {
      bursts[number] = BURST;
      OrderedWriter writer = writers.get(number);
      world.after(0, () -> stepIfWriting(writer));
    }
  }

  private void stepIfWriting(OrderedWriter writer) {
    if (isWriting) {
      writer.step();
    }
  }

  /** L2: the schedule goes on by itself, and the nodes know of its backups. */
  @Override
  public void exercise() {
    if (world.has(Ingredient.SCHEDULE)) {
      world.pass(Duration.ofSeconds(5));
      Supplier<Optional<Duration>> age =
          () -> StoreMetrics.get(world.anyProcess(random).system()).read().backupAge();
      world.insist(
          () -> {},
          () -> age.get().filter(it -> it.toSeconds() < 2).isPresent(),
          () -> "the last backup has the age " + age.get());
    }
  }

  @Override
  public void rest() {
    isWriting = false;
    world.insist(
        () -> writers.stream().filter(it -> !it.isIdle()).forEach(OrderedWriter::step),
        () -> writers.stream().allMatch(OrderedWriter::isIdle),
        () -> "a write has no answer");
  }

  @Override
  public void restored(long backupNanos) {
    targets = List.of(world.path("often-2").toUri(), world.path("seldom-2").toUri());
  }

  @Override
  public void audit() {
    URI ofState = world.path("state-" + world.nextId()).toUri();
    BackupContent state = world.backups().contentOf(ofState, world.backups().take(ofState, true));
    for (URI target : targets) {
      Backup last = world.backups().take(target, false);
      checkAll(target);
      Set<String> different = world.backups().contentOf(target, last).differences(state);
      different.removeIf(
          id -> LeaseIds.includes(id) || id.startsWith(ProjectionIds.PREFIX)); // never at rest
      if (!different.isEmpty()) {
        throw new InvariantViolation(
            "I36", "the chain to " + last.id() + " is not the state of " + different);
      }
    }
    if (world.backups().take(ofState, false).isFull()) {
      world.fail("I36", "a backup right after another one is no increment");
    }
    world.backups().damageAndDelete(ofState);
  }

  /** Checks also the backups whose nodes died before they could report them. */
  private void checkAll(URI target) {
    try (BackupTarget opened = world.backups().open(target)) {
      world.backups().verify(target).forEach(BackupOperator::unreadable);
      Catalog catalog = new Catalog(opened);
      BackupContent content = new BackupContent();
      for (Backup backup : catalog.list(BackupOperator::unreadable)) {
        content = backup.isFull() ? new BackupContent() : content;
        Manifest manifest = catalog.find(backup.id());
        content.add(catalog, manifest);
        if (manifest.getClosingFrom() > 0) {
          world.count(BackupCase.BACKUP_OF_SEVERAL_CUTS_CHECKED);
        }
        world.backups().check(backup.id(), content, began.getOrDefault(target + backup.id(), 0L));
        world.count(
            backup.isFull() ? BackupCase.FULL_BACKUP_CHECKED : BackupCase.INCREMENT_CHECKED);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void unreadable(String why) {
    throw new InvariantViolation("I36", why);
  }
}
