package bank;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/**
 * A {@link Pod} with clients, which behave as those of an HTTP server behind a Service: they begin
 * when the pod is ready, and its shutdown waits for their last requests. Each has an account of its
 * own and checks every balance. They print what the test reads.
 */
final class LoadedPod {
  static final int CLIENTS = 32;
  static final String FAILED = "client failed:";
  static final String FOUND = "client found";
  static final String LEFT = "client left";

  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration PAUSE = Duration.ofMillis(Long.getLong("pause-millis", 200));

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
              return CompletableFuture.allOf(clients).thenApply(all -> Done.getInstance());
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
    private final EntityRef<BankAccount.Command> account;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    Client(int number) {
      this.id = System.getenv("NODE_ID") + "-" + number;
      this.account = ReplicatedSharding.get(system).entityRefFor(BankAccount.TYPE, id);
    }

    CompletableFuture<Void> run() {
      account
          .<Long>askWithStatus(BankAccount.GetBalance::new, ASK_TIMEOUT)
          .whenComplete(
              (balance, failure) -> {
                if (failure != null) {
                  end(FAILED, failure);
                } else {
                  System.out.println(FOUND + " " + id + " " + balance);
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
      CompletionStage<Long> after =
          account.askWithStatus(replyTo -> new BankAccount.Change(1, replyTo), ASK_TIMEOUT);
      after.whenComplete(
          (balance, failure) -> {
            if (failure != null || balance != before + 1) {
              end(FAILED, failure != null ? failure : balance + " after " + before);
            } else {
              later(() -> deposit(balance));
            }
          });
    }

    private void end(String how, Object what) {
      System.out.println(how + " " + id + " " + what);
      ended.complete(null);
    }
  }
}
