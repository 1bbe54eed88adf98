package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Seed;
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
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks for backups at any node and into two targets, also several at once, while {@link
 * OrderedWriter}s write. At the end, each backup in the targets must be one moment (I35), and the
 * chains must equal a full backup (I36).
 */
final class BackupOperator {
  private static final int WRITERS = 3;
  private static final long BETWEEN_WRITES_NANOS = Duration.ofMillis(400).toNanos();
  private static final long BETWEEN_BACKUPS_NANOS = Duration.ofMillis(600).toNanos();

  /** While shards are held, each writer goes on without a pause, for so many writes. */
  private static final int BURST = 12;

  private final ActorWorld<?> world;
  private final RandomGenerator random;
  private final WriteHistory history = new WriteHistory();
  private final List<OrderedWriter> writers = new ArrayList<>();
  private final int[] bursts = new int[WRITERS];
  private final List<URI> targets;
  private final @Nullable URI scheduled;

  /** The moment at which each backup was asked for, by its target and id, if it was done. */
  private final Map<String, Long> began = new HashMap<>();

  private boolean isWriting;

  BackupOperator(ActorWorld<?> world, Seed seed) {
    this(world, seed, ConfigFactory.empty());
  }

  /** If the nodes' settings have a schedule, its target is one of the two. */
  BackupOperator(ActorWorld<?> world, Seed seed, Config settings) {
    this.scheduled =
        Optional.of("troupe.sharding.backup.target")
            .filter(settings::hasPath)
            .map(key -> URI.create(settings.getString(key)))
            .orElse(null);
    this.world = world;
    this.random = seed.stream("backups");
    this.targets =
        List.of(
            scheduled == null ? world.path("often").toUri() : scheduled,
            world.path("seldom").toUri());
    IntStream.range(0, WRITERS)
        .forEach(
            number ->
                writers.add(
                    new OrderedWriter(
                        world,
                        "w" + number + "-",
                        history,
                        seed.stream("ordered writer " + number),
                        () -> onAcknowledged(number))));
  }

  void begin() {
    isWriting = true;
    writers.forEach(this::keepWriting);
    keepAsking();
    if (scheduled != null) {
      new ScheduleWatcher(world, scheduled).watch();
    }
  }

  private void keepWriting(OrderedWriter writer) {
    if (isWriting || !writer.isIdle()) {
      writer.step();
      world.time().after(random.nextLong(2 * BETWEEN_WRITES_NANOS), () -> keepWriting(writer));
    }
  }

  private void onAcknowledged(int writer) {
    if (bursts[writer] > 0 && isWriting) {
      bursts[writer]--;
      count(BackupCase.WRITTEN_DURING_BACKUP);
      writers.get(writer).step();
    }
  }

  private void keepAsking() {
    if (isWriting) {
      ask(targets.get(random.nextInt(4) == 0 ? 1 : 0), random.nextInt(10) == 0, result -> {});
      long pauseNanos = BETWEEN_BACKUPS_NANOS + world.time().nowNanos() / 40;
      world.time().after(random.nextLong(2 * pauseNanos), this::keepAsking);
    }
  }

  private void ask(URI target, boolean isFull, Consumer<AdminResult<Backup>> then) {
    ActorNode<?> node = world.all().get(random.nextInt(world.all().size()));
    if (node.life() == null) {
      then.accept(new AdminResult.Refused<>(node.id() + " is down"));
      return;
    }
    long asked = history.now();
    ShardingAdmin.get(NodeProcess.of(node).system())
        .backup(target, isFull, progress -> hurryIf(progress.total() == 0))
        .thenAccept(
            result -> {
              if (result instanceof AdminResult.Done<Backup> done) {
                began.put(target + done.value().id(), asked);
              } else if (result instanceof AdminResult.Refused) {
                count(BackupCase.BACKUP_REFUSED);
              } else {
                count(BackupCase.BACKUP_ENDED_WITH_ITS_NODE);
              }
              world.trace().record(node.id().value(), "backup", result);
              then.accept(result);
            });
  }

  private void hurryIf(boolean isHolding) {
    for (int number = 0; isHolding && isWriting && number < WRITERS; number++) {
      bursts[number] = BURST;
      OrderedWriter writer = writers.get(number);
      world.time().after(0, () -> stepIfWriting(writer));
    }
  }

  private void stepIfWriting(OrderedWriter writer) {
    if (isWriting) {
      writer.step();
    }
  }

  /** All faults have ended. */
  void finish() {
    isWriting = false;
    world.await("a write has no answer", () -> writers.stream().allMatch(OrderedWriter::isIdle));
    world.pass(Duration.ofSeconds(5)); // the other clients come to rest
    List<Backup> last = targets.stream().map(target -> take(target, false)).toList();
    URI ofState = world.path("state").toUri();
    Backup full = take(ofState, true);
    try {
      BackupContent state = contentOf(ofState, full);
      for (int i = 0; i < targets.size(); i++) {
        checkAll(targets.get(i));
        Set<String> different = contentOf(targets.get(i), last.get(i)).differences(state);
        if (!different.isEmpty()) {
          throw new InvariantViolation(
              "I36", "the chain to " + last.get(i).id() + " is not the state of " + different);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** L2: a backup succeeds. */
  Backup take(URI target, boolean isFull) {
    List<AdminResult<Backup>> results = new ArrayList<>();
    insist(target, isFull, results);
    world.await(
        () -> !results.isEmpty() && results.get(0) instanceof AdminResult.Done,
        () -> "no backup is done, after " + results.stream().limit(1).toList());
    return ((AdminResult.Done<Backup>) results.get(0)).value();
  }

  private void insist(URI target, boolean isFull, List<AdminResult<Backup>> newestFirst) {
    ask(
        target,
        isFull,
        result -> {
          newestFirst.add(0, result);
          if (!(result instanceof AdminResult.Done)) {
            world.time().after(BETWEEN_BACKUPS_NANOS, () -> insist(target, isFull, newestFirst));
          }
        });
  }

  /** Checks also the backups whose nodes died before they could report them. */
  private void checkAll(URI target) throws IOException {
    try (BackupTarget opened = Targets.open(target)) {
      Catalog catalog = new Catalog(opened);
      BackupContent content = new BackupContent();
      for (Backup backup : catalog.list(BackupOperator::unreadable)) {
        content = backup.isFull() ? new BackupContent() : content;
        content.add(catalog, catalog.find(backup.id()));
        history.requireOneMoment(
            backup.id(), content, began.getOrDefault(target + backup.id(), 0L));
        count(backup.isFull() ? BackupCase.FULL_BACKUP_CHECKED : BackupCase.INCREMENT_CHECKED);
      }
    }
  }

  private static void unreadable(String why) {
    throw new InvariantViolation("I36", why);
  }

  static BackupContent contentOf(URI target, Backup backup) throws IOException {
    try (BackupTarget opened = Targets.open(target)) {
      return BackupContent.of(new Catalog(opened), backup.id());
    }
  }

  private void count(BackupCase what) {
    world.coverage().count(what.name(), 1);
  }
}
