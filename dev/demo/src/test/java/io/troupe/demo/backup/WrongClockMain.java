package io.troupe.demo.backup;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.Surroundings;
import io.troupe.actors.spi.SurroundingsSetup;
import io.troupe.app.bank.Bank;
import java.io.File;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A process that runs the bank until it is killed, and whose time of day may be wrong. */
public final class WrongClockMain {
  static final String SYSTEM = "bank";

  private WrongClockMain() {}

  /** Arguments: the configuration file, and by how much the clock is ahead. */
  public static void main(String[] args) {
    Duration error = Duration.parse(args[1]);
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            SYSTEM,
            ActorSystemSetup.create(
                BootstrapSetup.create(
                    ConfigFactory.load(ConfigFactory.parseFile(new File(args[0])))),
                new SurroundingsSetup(own -> new WrongClock(own, error))));
    Bank.start(system, args[0]);
  }

  private record WrongClock(ActorSystem<?> system, Duration error) implements Surroundings {
    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
      return System.currentTimeMillis() + error.toMillis();
    }

    @Override
    public RandomGenerator newRandom() {
      return RandomGenerator.getDefault();
    }

    @Override
    public Address address() {
      return system.address();
    }

    @Override
    public ActorRef<Object> gatewayAt(String peer, int uid) {
      return ActorRefResolver.get(system).resolveActorRef(peer + "/system/troupe/gateway#" + uid);
    }

    @Override
    public Consumer<Object> actorAt(String peer, String path) {
      ActorSelection there = system.classicSystem().actorSelection(peer + path);
      return message -> there.tell(message, org.apache.pekko.actor.ActorRef.noSender());
    }
  }
}
