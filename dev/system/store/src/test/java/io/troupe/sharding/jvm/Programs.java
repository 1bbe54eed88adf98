package io.troupe.sharding.jvm;

import static io.troupe.testkit.multijvm.Waiting.get;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Codec;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.Troupe;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.AskRefusedException;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.base.pekko.PekkoAsks;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Status;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.PromiseActorRef;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Promise;

/**
 * The programs that the tests of this package start. Each prints its result or its failure, and
 * exits.
 */
final class Programs {
  private Programs() {}

  /**
   * @param arguments the program, a directory, and settings
   */
  public static void main(String[] arguments) {
    Path directory = Path.of(arguments[1]);
    Config config =
        ConfigFactory.parseString(
                """
                pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
                """
                    + arguments[2])
            .withFallback(NodeSettings.alone(directory))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    try {
      switch (arguments[0]) {
        case "store" -> store(config, directory);
        case "refused" -> awaitExitAfterRefusal(config);
        case "pass-on" -> passOnRefusal();
        case "register" -> register(config);
        default -> throw new IllegalArgumentException(arguments[0]);
      }
    } catch (Throwable failure) {
      System.out.println("failed with " + failure);
      failure.printStackTrace();
    }
    Runtime.getRuntime().halt(0);
  }

  private static void awaitExitAfterRefusal(Config config) throws InterruptedException {
    try {
      ActorSystem.create(Behaviors.empty(), "bank", config);
    } catch (RuntimeException _) {
      new CountDownLatch(1).await(); // until Pekko's exit-jvm
    }
  }

  /** A backup packs events, and so loads LZ4. */
  private static void store(Config config, Path directory) {
    ActorSystem<Void> node = ActorSystem.create(Behaviors.empty(), "bank", config);
    Accounts.init(node);
    IntStream.range(0, 100).forEach(_ -> Accounts.deposit(node, "anna", 3));
    get(ShardingAdmin.get(node).backup(directory.resolve("backups").toUri(), true, _ -> {}));
    System.out.println("balance " + Accounts.balance(node, "anna"));
  }

  /** A register needs only the journal. */
  private static void register(Config config) {
    ActorSystem<Void> node = ActorSystem.create(Behaviors.empty(), "bank", config);
    var seats = Troupe.get(node).register(RegisterSpec.of("seats", Codec.utf8()));
    System.out.println(get(seats.compareAndSet("B5", Optional.empty(), Optional.of("anna"))));
  }

  /** An entity replies to an ask of Pekko with the refusal of another ask. */
  private static void passOnRefusal() {
    var system = (ExtendedActorSystem) org.apache.pekko.actor.ActorSystem.create("asks");
    Promise<Object> answer = Promise.apply();
    PromiseActorRef replyTo = new PromiseActorRef(system.provider(), answer, "Get", "cart");
    PekkoAsks.follow(replyTo);
    answer
        .future()
        .onComplete(
            it -> System.out.printf("passed on: %s%n", AskFailure.of(it.failed().get())),
            ExecutionContext.parasitic$.MODULE$);
    AskRefusedException refusal = new AskRefusedException("overloaded");
    System.out.println("own: " + AskFailure.of(refusal));
    replyTo.tell(new Status.Failure(refusal), ActorRef.noSender());
  }
}
