package bank;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/**
 * A {@link Pod} with clients, which behave as those of an HTTP server behind a Service: they begin
 * when the pod is ready, and its shutdown waits for their last requests. Each has an account of its
 * own and checks every balance. They print what {@link ClientLog} reads.
 */
final class LoadedPod {
  static final int CLIENTS = 8;
  static final String FAILED = "failed";
  static final String FOUND = "found";
  static final String PAID = "paid";
  static final String LEFT = "left";
  static final Duration ASK_TIMEOUT = Duration.ofSeconds(15);

  /** The property with which clients ask wallets with keys, in the place of accounts without. */
  static final String KEYS = "asks-with-keys";

  private static final boolean HAS_KEYS = Boolean.getBoolean(KEYS);
  private static final Duration PAUSE = Duration.ofMillis(Long.getLong("pause-millis", 400));

  private final ActorSystem<?> system;
  private volatile boolean isStopping;

  private LoadedPod(ActorSystem<?> system) {
    this.system = system;
  }

  public static void main(String[] args) {
    LoadedPod pod = new LoadedPod(Pod.start());
    pod.run();
    Thread watch = new Thread(pod::followTest);
    watch.setDaemon(true);
    watch.start();
  }

  /** Any input stops the clients, and its end the process. */
  private void followTest() {
    try {
      while (System.in.read() != -1) {
        isStopping = true;
      }
    } catch (IOException sameAsTheEnd) {
      // The test has ended.
    }
    Runtime.getRuntime().halt(1);
  }

  private void run() {
    if (HAS_KEYS) {
      ReplicatedSharding.get(system)
          .init(Entity.of(Wallet.TYPE, it -> Wallet.create(it.getEntityId())), Wallet.EFFECTS);
    }
    CompletableFuture<Void> ready = new CompletableFuture<>();
    awaitReadiness(ready);
    CompletableFuture<?>[] clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(client -> ready.thenCompose(begun -> new Client(client).run()))
            .toArray(CompletableFuture<?>[]::new);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            "clients",
            () -> {
              isStopping = true;
              ready.cancel(false);
              return CompletableFuture.allOf(clients)
                  .handle((all, neverReady) -> Done.getInstance());
            });
  }

  private void awaitReadiness(CompletableFuture<Void> ready) {
    if (ShardingAdmin.get(system).readiness().isYes()) {
      ready.complete(null);
    } else {
      later(() -> awaitReadiness(ready));
    }
  }

  private void later(Runnable task) {
    system.scheduler().scheduleOnce(PAUSE, task, system.executionContext());
  }

  private final class Client {
    private final String id;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    Client(int number) {
      this.id = System.getenv("NODE_ID") + "-" + number;
    }

    CompletableFuture<Void> run() {
      ask(0)
          .whenComplete(
              (balance, failure) -> {
                if (failure != null) {
                  end(FAILED, failure);
                } else {
                  print(FOUND, balance);
                  deposit(balance);
                }
              });
      return ended;
    }

    private void deposit(long before) {
      if (isStopping) {
        end(LEFT, before);
        return;
      }
      ask(1)
          .whenComplete(
              (balance, failure) -> {
                if (failure != null || balance != before + 1) {
                  end(FAILED, failure != null ? failure : balance + " after " + before);
                } else {
                  print(PAID, balance);
                  later(() -> deposit(balance));
                }
              });
    }

    /** Pays in, and returns the new balance. */
    private CompletionStage<Long> ask(long cents) {
      ReplicatedSharding sharding = ReplicatedSharding.get(system);
      if (HAS_KEYS) {
        return sharding
            .entityRefOnce(Wallet.TYPE, id, UUID.randomUUID().toString())
            .ask(replyTo -> new Wallet.PayIn(cents, replyTo), ASK_TIMEOUT);
      }
      return sharding
          .entityRefFor(BankAccount.TYPE, id)
          .askWithStatus(replyTo -> new BankAccount.Change(cents, replyTo), ASK_TIMEOUT);
    }

    private void print(String how, Object what) {
      System.out.println("client " + how + " " + id + " " + what);
    }

    private void end(String how, Object what) {
      print(how, what);
      ended.complete(null);
    }
  }
}
