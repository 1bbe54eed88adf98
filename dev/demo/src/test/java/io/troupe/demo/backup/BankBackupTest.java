package io.troupe.demo.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.app.bank.AccountBalance;
import io.troupe.app.bank.AccountEvent;
import io.troupe.app.bank.Bank;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Placement;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The bank on four nodes in JVMs of their own, one of them with its clock an hour ahead. A node
 * without shards makes transfers and takes backups. Each backup is then restored and audited.
 */
@Tag("soak")
class BankBackupTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int INCREMENTS = 20;
  private static final int CUSTOMERS = 12;
  private static final int TRANSFERS_BETWEEN_BACKUPS = 60;
  private static final long OPENING = 1_000;
  private static final NodeId FOURTH = new NodeId("node-4");
  private static final List<String> ACCOUNTS =
      IntStream.range(0, 24).mapToObj(number -> "account-" + number).toList();

  private static final String COMMON =
      """
      pekko.loglevel = WARNING
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      pekko.coordinated-shutdown.exit-jvm = off
      troupe.management.server = off
      """;

  private record Transfer(String id, String from, String to, long amount) {}

  /** A backup, and the transfers that were acknowledged before it began. */
  private record Taken(Backup backup, List<Transfer> before) {}

  private final long seed = Long.getLong("seed", 1);
  private final List<Integer> ports = FreePorts.take(4);
  private final Queue<Transfer> acknowledged = new ConcurrentLinkedQueue<>();
  private volatile boolean isOpen = true;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  void after_a_restore_of_each_increment_the_money_adds_up_and_no_acknowledged_transfer_is_missing()
      throws IOException {
    System.out.println("BankBackupTest: seed " + seed + ", logs in " + directory);
    List<Taken> backups;
    try (JvmGroup nodes = JvmGroup.of(List.of(node(1), node(2), node(3), node(4)))) {
      nodes.startAll();
      ActorSystem<?> guest = start(cluster(0) + "troupe.data-dir = \"%s\"".formatted(directory));
      try {
        backups = takeBackups(nodes, guest);
      } finally {
        isOpen = false;
        guest.terminate();
      }
    }

    assertThat(backups.stream().map(taken -> taken.backup().number()))
        .containsExactlyElementsOf(IntStream.rangeClosed(0, INCREMENTS).boxed().toList());
    backups.forEach(this::restoreAndAudit);
  }

  private List<Taken> takeBackups(JvmGroup nodes, ActorSystem<?> guest) {
    Bank bank = Bank.start(guest, "guest");
    ShardingAdmin admin = ShardingAdmin.get(guest);
    awaitPlacement(admin, true);
    ACCOUNTS.forEach(account -> answerOf(() -> bank.deposit(account, "opening", OPENING)));
    IntStream.range(0, CUSTOMERS).forEach(customer -> startCustomer(bank, customer));
    List<Taken> backups = new ArrayList<>();
    for (int number = 0; number <= INCREMENTS; number++) {
      int enough = acknowledged.size() + TRANSFERS_BETWEEN_BACKUPS;
      await("transfers are acknowledged", () -> acknowledged.size() >= enough);
      Runnable meanwhile =
          switch (number) {
            case 0 -> () -> moveAndKill(admin, false, nodes.member("node-1"));
            case 4 -> nodes::startAll;
            case 12 -> () -> moveAndKill(admin, true, nodes.member("node-3"));
            default -> () -> {};
          };
      backups.add(take(admin, meanwhile));
    }
    return backups;
  }

  private void moveAndKill(ShardingAdmin admin, boolean toFourth, JvmProcess victim) {
    done(toFourth ? admin.admit(FOURTH) : admin.drain(FOURTH));
    awaitPlacement(admin, toFourth);
    await("a node may be killed", () -> join(admin.canStop(new NodeId(victim.name()))).isYes());
    victim.kill();
  }

  private static void awaitPlacement(ShardingAdmin admin, boolean withFourth) {
    await(
        "the shards have moved",
        () -> {
          Placement now = join(admin.status()).placement();
          return now.moves().isEmpty() && (now.heldBy(FOURTH) > 0) == withFourth;
        });
  }

  /** The backup stands still after its first shard, until something has happened meanwhile. */
  private Taken take(ShardingAdmin admin, Runnable meanwhile) {
    List<Transfer> before = List.copyOf(acknowledged);
    CompletableFuture<Boolean> isCopying = new CompletableFuture<>();
    CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
    CompletionStage<AdminResult<Backup>> backup =
        admin
            .backup(
                target(),
                false,
                progress -> {
                  if (progress.done() == 1 && isCopying.complete(true)) {
                    mayGoOn.join();
                  }
                })
            .whenComplete((result, failure) -> isCopying.complete(false));
    try {
      if (join(isCopying)) {
        meanwhile.run();
      }
    } finally {
      mayGoOn.complete(true);
    }
    return new Taken(done(backup), before);
  }

  private void startCustomer(Bank bank, int customer) {
    Random random = new Random(seed + customer);
    Thread thread =
        new Thread(() -> {
          for (int count = 0; isOpen; count++) {
            int from = random.nextInt(ACCOUNTS.size());
            int to = (from + random.nextInt(1, ACCOUNTS.size())) % ACCOUNTS.size();
            String id = customer + "-" + count;
            make(
                bank,
                new Transfer(id, ACCOUNTS.get(from), ACCOUNTS.get(to), random.nextInt(1, 10)));
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  /** A transfer without an answer may be in a backup or not. */
  private void make(Bank bank, Transfer transfer) {
    bank.transfer(transfer.from(), transfer.id(), transfer.to(), transfer.amount())
        .handle(
            (receipt, failure) -> failure == null && receipt.isDone() && acknowledged.add(transfer))
        .toCompletableFuture()
        .join();
  }

  /** Money that is underway in the backup arrives by its durable sends. */
  private void restoreAndAudit(Taken taken) {
    String id = taken.backup().id();
    ActorSystem<?> system = start(COMMON + "troupe.sharding { shards = 2, bootstrap = command }");
    try {
      done(ShardingAdmin.get(system).restore(target(), id, progress -> {}));
      Bank bank = Bank.start(system, "restored");
      await(
          "no money is underway",
          () -> balances(bank).stream().allMatch(account -> account.underway() == 0));
      Map<AccountEvent, Long> events =
          ACCOUNTS.stream()
              .flatMap(account -> join(bank.history(account)).stream())
              .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));

      assertThat(balances(bank).stream().mapToLong(AccountBalance::balance).sum())
          .as("the money in " + id)
          .isEqualTo(ACCOUNTS.size() * OPENING);
      assertThat(taken.before())
          .as("the transfers in " + id)
          .allMatch(it ->
              events.getOrDefault(new AccountEvent.PaidOut(it.id, it.to, it.amount, 0), 0L) == 1
                  && events.getOrDefault(new AccountEvent.Credited(it.from, it.id, it.amount), 0L)
                      == 1);
      System.out.println(id + " has all " + taken.before().size() + " transfers");
    } finally {
      system.terminate();
      join(system.getWhenTerminated());
    }
  }

  private static List<AccountBalance> balances(Bank bank) {
    return ACCOUNTS.stream().map(account -> answerOf(() -> bank.balance(account))).toList();
  }

  private URI target() {
    return directory.resolve("backups").toUri();
  }

  private JvmSpec node(int number) throws IOException {
    String name = "node-" + number;
    Path file = directory.resolve(name + ".conf");
    Files.writeString(
        file,
        cluster(ports.get(number - 1))
            + "troupe { node-id = %s, data-dir = \"%s\" }"
                .formatted(name, directory.resolve(name)));
    return JvmSpec.of(name, WrongClockMain.class, directory.resolve(name + ".log"))
        .withOptions(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--add-opens=java.base/java.nio=ALL-UNNAMED")
        .withArguments(file.toString(), Duration.ofHours(number == 2 ? 1 : 0).toString());
  }

  private String cluster(int port) {
    String seeds =
        ports.subList(0, 3).stream()
            .map(each -> "\"pekko://" + WrongClockMain.SYSTEM + "@127.0.0.1:" + each + "\"")
            .collect(Collectors.joining(", "));
    return COMMON
        + """
        pekko.actor.provider = cluster
        pekko.remote.artery { canonical { hostname = "127.0.0.1", port = %d }, bind.bind-timeout = 60s }
        pekko.cluster.seed-nodes = [%s]
        pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
        troupe.sharding { shards = 7, founding-nodes = [node-1, node-2, node-3], down-after = 10 minutes }
        """
            .formatted(port, seeds);
  }

  private static ActorSystem<?> start(String settings) {
    return ActorSystem.create(
        Behaviors.empty(),
        WrongClockMain.SYSTEM,
        ConfigFactory.load(ConfigFactory.parseString(settings)));
  }

  private static <T> T answerOf(Supplier<CompletionStage<T>> question) {
    return Waiting.until(
        "an account answers",
        TIMEOUT,
        () -> join(question.get().handle((answer, failure) -> Optional.ofNullable(answer))));
  }

  private static <T> T done(CompletionStage<AdminResult<T>> change) {
    AdminResult<T> result = join(change);
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<T>) result).value();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage
        .toCompletableFuture()
        .copy()
        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  private static void await(String what, BooleanSupplier isSo) {
    Waiting.until(what, TIMEOUT, () -> Optional.of(true).filter(yes -> isSo.getAsBoolean()));
  }
}
