package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A JVM with a debugger's agent stands still while an entity has a command, as at a breakpoint. */
@Isolated // a cold JVM with that agent needs the cores to start its nodes in time
class BreakpointTest {
  private static final String AGENT =
      "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";
  private static final String DOWNING =
      "pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider";
  private static final Duration PAUSE = Duration.ofSeconds(Long.getLong("pause.seconds", 8));
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final long AMOUNT_THAT_BREAKS = 13;

  @Test
  @Tag("full")
  void three_nodes_answer_the_command_and_the_next_ones(@TempDir Path directory)
      throws IOException {
    assertAnswered(3, directory);
  }

  @Test
  @Tag("soak")
  void so_does_a_single_node(@TempDir Path directory) throws IOException {
    assertAnswered(1, directory);
  }

  private static void assertAnswered(int nodes, Path directory) throws IOException {
    JvmSpec spec =
        JvmSpec.of("debugged", Debugged.class, directory.resolve("log"))
            .withOptions(AGENT, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
            .withArguments(directory.toString(), String.valueOf(nodes));
    try (JvmGroup group = JvmGroup.of(List.of(spec))) {
      group.startAll();
      JvmProcess jvm = group.member("debugged");
      awaitFile(jvm, directory.resolve("started"));
      awaitFile(jvm, directory.resolve("spread"));
      awaitFile(jvm, directory.resolve("reached"));

      jvm.pause();
      Files.createFile(directory.resolve("resumed"));
      Waiting.pause(PAUSE.toNanos());
      jvm.resume();

      awaitFile(jvm, directory.resolve("balances"));
      assertThat(directory.resolve("balances")).hasContent("14 114 1114");
    }
  }

  private static void awaitFile(JvmProcess jvm, Path file) {
    Waiting.until(
        "the JVM writes " + file.getFileName(),
        () -> {
          jvm.requireAlive();
          return file.toFile().length() > 0 ? "" : jvm.logTail() + ".";
        },
        String::isEmpty);
  }

  /** Runs all nodes, and deposits before, at and after the breakpoint. */
  static final class Debugged {
    private Debugged() {}

    public static void main(String[] arguments) throws IOException {
      Path directory = Path.of(arguments[0]);
      int nodes = Integer.parseInt(arguments[1]);
      Rig cluster =
          Rig.of(nodes, directory.resolve("nodes"))
              .settings(DOWNING)
              .onStart(system -> init(system, directory))
              .start();
      ActorSystem<?> node = cluster.system();
      // On busy cores, these steps together take longer than one wait.
      Files.writeString(directory.resolve("started"), "yes");
      Waiting.until("the leaders are spread", () -> areLeadersSpread(node));
      Files.writeString(directory.resolve("spread"), "yes");
      Accounts.deposit(node, "anna", 1);

      CompletableFuture<Long> held = deposit(node, AMOUNT_THAT_BREAKS);
      CompletableFuture<Long> next = deposit(node, 100);
      String balances = held.join() + " " + next.join() + " " + deposit(node, 1_000).join();
      Files.writeString(directory.resolve("balances"), balances);
    }

    /** A hand-over gives an entity only some seconds to stop, with a debugger or without. */
    private static boolean areLeadersSpread(ActorSystem<?> node) {
      return StoreNode.get(node).shards().placedNow().orElseThrow().all().stream()
          .allMatch(shard -> shard.leader().equals(Optional.of(shard.preferredLeader())));
    }

    private static CompletableFuture<Long> deposit(ActorSystem<?> node, long amount) {
      return Accounts.ref(node, "anna")
          .<Long>ask(replyTo -> new Account.Deposit(amount, replyTo), TIMEOUT)
          .toCompletableFuture();
    }

    private static void init(ActorSystem<?> system, Path directory) {
      ReplicatedSharding.get(system)
          .init(
              Entity.of(
                  Account.TYPE,
                  context ->
                      Behaviors.intercept(
                          () -> new Breakpoint(directory), Account.create(context))));
    }
  }

  private static final class Breakpoint
      extends BehaviorInterceptor<Account.Command, Account.Command> {
    private final Path directory;

    private Breakpoint(Path directory) {
      super(Account.Command.class);
      this.directory = directory;
    }

    @Override
    public Behavior<Account.Command> aroundReceive(
        TypedActorContext<Account.Command> context,
        Account.Command command,
        ReceiveTarget<Account.Command> target) {
      if (command instanceof Account.Deposit deposit && deposit.amount() == AMOUNT_THAT_BREAKS) {
        try {
          Files.writeString(directory.resolve("reached"), "yes");
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        while (!Files.exists(directory.resolve("resumed"))) {
          Waiting.pause(Duration.ofMillis(5).toNanos());
        }
      }
      return target.apply(context, command);
    }
  }
}
