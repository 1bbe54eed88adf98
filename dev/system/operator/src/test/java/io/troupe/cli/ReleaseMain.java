package io.troupe.cli;

import com.typesafe.config.ConfigFactory;
import io.troupe.rig.samples.EventScript;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * A process with accounts, in a good or a bad release. It carries out the orders that a test leaves
 * as files in its directory, and answers in files.
 */
final class ReleaseMain {
  static final int ACCOUNTS = 10_000;
  static final int DEPOSIT = 100;
  private static final EntityTypeKey<Book> TYPE = EntityTypeKey.create(Book.class, "account");
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** Without events, it only reads. */
  record Book(List<String> events, ActorRef<Long> replyTo) implements Serializable {}

  record Balance(long cents) implements Serializable {}

  private final ActorSystem<?> system;
  private final Path directory;
  private final List<CompletableFuture<Long>> load = new ArrayList<>();
  private CompletableFuture<Long> busyLoad = CompletableFuture.completedFuture(0L);
  private volatile boolean hasLoad;
  private volatile boolean isBusy;

  private ReleaseMain(ActorSystem<?> system, Path directory) {
    this.system = system;
    this.directory = directory;
  }

  /** The bad release counts a bonus twice, and stores an event that no other release accepts. */
  private static Behavior<Book> bonusAccount(String id, boolean isBad) {
    return EventScript.<Book, String, Balance>from(new Balance(0))
        .onCommand((effect, balance, book) ->
            effect.persist(book.events()).thenReply(book.replyTo(), Balance::cents))
        .onEvent((balance, event) -> {
          if (event.equals("doubloons") && !isBad) {
            throw new IllegalStateException("unknown currency");
          }
          return new Balance(
              balance.cents() + (event.equals("bonus") && isBad ? 2 * DEPOSIT : DEPOSIT));
        })
        .snapshotWhen((event, sequenceNr) -> !event.equals("doubloons") && sequenceNr % 2 == 0)
        .storedAs(PersistenceId.of(TYPE.name(), id));
  }

  static String idOf(int account) {
    return switch (account) {
      case 1 -> "anna";
      case 2 -> "Smith";
      case 1_001 -> "Smith, John";
      case 2_001 -> "\"Smith\"";
      case 3_001 -> " Smith ";
      case 50 -> "busy, \"very\" busy";
      default -> "a" + account;
    };
  }

  /** These get wrong snapshots, too, and write all the time while they are mended. */
  static boolean isBusy(int account) {
    return account % 2_000 == 50;
  }

  static boolean hasWrongSnapshot(int account) {
    return account % 100 == 0;
  }

  static boolean cannotRecover(int account) {
    return account % 1_000 == 1;
  }

  /** Takes the node's directory, and "good" or "bad". */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "bank",
            ConfigFactory.load(ConfigFactory.parseFile(directory.resolve("node.conf").toFile())));
    ReplicatedSharding.get(system)
        .init(
            Entity.of(TYPE, it -> bonusAccount(it.getEntityId(), arguments[1].equals("bad"))),
            DurableEffects.none(TYPE));
    ReleaseMain node = new ReleaseMain(system, directory);
    Path order = directory.resolve("order");
    while (true) {
      Waiting.until(
          "an order", Duration.ofHours(1), () -> Optional.of(order).filter(Files::exists));
      String text = Files.readString(order);
      Files.delete(order);
      Files.move(
          Files.writeString(directory.resolve("answer.new"), node.carryOut(text)),
          directory.resolve("answer"));
    }
  }

  private String carryOut(String order) {
    switch (order) {
      case "ready" ->
          Waiting.until(
              "the node is ready",
              TIMEOUT,
              () -> Optional.of(ShardingAdmin.get(system).readiness()).filter(HealthAnswer::isYes));
      case "fill" -> {
        askAll(account -> true, "deposit");
        ask(1, Collections.nCopies(40, "deposit")).join();
      }
      case "spoil" -> {
        askAll(account -> hasWrongSnapshot(account) || isBusy(account), "bonus");
        askAll(account -> hasWrongSnapshot(account) || isBusy(account)); // waits for the snapshots
        askAll(ReleaseMain::cannotRecover, "doubloons", "doubloons");
      }
      case "load" -> startLoad();
      case "rest" -> {
        hasLoad = false;
        return String.valueOf(load.stream().mapToLong(CompletableFuture::join).sum());
      }
      case "be busy" -> startBusyLoad();
      case "read busy" -> {
        isBusy = false;
        long deposits = busyLoad.join();
        return deposits + " " + askAll(ReleaseMain::isBusy);
      }
      case "read wrong" -> {
        return askAll(ReleaseMain::hasWrongSnapshot);
      }
      case "read failing" -> {
        return askAll(ReleaseMain::cannotRecover);
      }
      case "die halfway" -> haltAfter(50);
      default -> throw new IllegalArgumentException(order);
    }
    return "";
  }

  private static IntStream accounts(IntPredicate which) {
    return IntStream.range(0, ACCOUNTS).filter(which);
  }

  private CompletableFuture<Long> ask(int account, List<String> events) {
    return ReplicatedSharding.get(system)
        .entityRefOnce(TYPE, idOf(account))
        .<Long>ask(replyTo -> new Book(events, replyTo), TIMEOUT)
        .toCompletableFuture();
  }

  /** Returns how many accounts answer with each balance. */
  private String askAll(IntPredicate which, String... events) {
    Semaphore free = new Semaphore(500);
    List<CompletableFuture<Long>> balances =
        accounts(which)
            .mapToObj(account -> {
              free.acquireUninterruptibly();
              return ask(account, List.of(events))
                  .whenComplete((balance, failure) -> free.release());
            })
            .toList();
    return balances.stream()
        .collect(
            Collectors.groupingBy(CompletableFuture::join, TreeMap::new, Collectors.counting()))
        .toString();
  }

  private void startLoad() {
    hasLoad = true;
    for (int caller = 0; caller < 2; caller++) {
      Random random = new Random(directory.getFileName().hashCode() * 4L + caller);
      load.add(
          CompletableFuture.supplyAsync(() -> deposit(random), task -> new Thread(task).start()));
    }
  }

  /** Deposits into all busy accounts without a pause, and counts the rounds. */
  private void startBusyLoad() {
    isBusy = true;
    busyLoad =
        CompletableFuture.supplyAsync(
            () -> {
              long rounds = 0;
              for (; isBusy; rounds++) {
                askAll(ReleaseMain::isBusy, "deposit");
              }
              return rounds;
            },
            task -> new Thread(task).start());
  }

  /**
   * Deposits into sound accounts, and returns how often. A failure is noted where a kill leaves it.
   */
  private long deposit(Random random) {
    long answered = 0;
    while (hasLoad) {
      int account = random.nextInt(ACCOUNTS);
      try {
        if (!hasWrongSnapshot(account) && !cannotRecover(account) && !isBusy(account)) {
          ask(account, List.of("deposit")).join();
          answered++;
        }
      } catch (CompletionException e) {
        System.err.println("ASK FAILED: " + e);
      }
    }
    return answered;
  }

  /** Ends the process as a kill does, while its replicas apply a mend. */
  private void haltAfter(int mends) {
    AtomicInteger left = new AtomicInteger(mends);
    Waiting.get(StoreNode.get(system).shards().open())
        .all()
        .forEach(shard ->
            shard
                .link()
                .watchEntities((id, _) -> {
                  if (left.decrementAndGet() == 0) {
                    Runtime.getRuntime().halt(137);
                  }
                }));
  }
}
