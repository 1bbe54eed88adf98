package io.troupe.actors.internal.paxos;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.internal.common.JournalPlugin;
import java.util.UUID;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** One ActorSystem for roles by themselves, with a journal in memory and one that is broken. */
public final class RoleKit implements AutoCloseable {
  private static final String INMEM = "pekko.persistence.journal.inmem";

  private final ActorTestKit kit =
      ActorTestKit.create(
          "roles",
          ConfigFactory.parseString(
                  """
                  pekko.actor.provider = local
                  pekko.actor.allow-java-serialization = off
                  broken { class = "io.troupe.actors.internal.paxos.BrokenJournal" }
                  """)
              .withFallback(ConfigFactory.load()));

  public ActorTestKit kit() {
    return kit;
  }

  /** A journal in memory, where each name has one. */
  public static RoleJournal journal(String persistenceId) {
    return new RoleJournal(persistenceId, new JournalPlugin(INMEM, ConfigFactory.empty()));
  }

  /** A journal that can write nothing. */
  public static RoleJournal brokenJournal(String persistenceId) {
    return new RoleJournal(persistenceId, new JournalPlugin("broken", ConfigFactory.empty()));
  }

  /** Starts a role. What it is told is kept until it has read its journal back. */
  public ActorRef<Object> start(Props props) {
    return Adapter.toTyped(
        ((ExtendedActorSystem) Adapter.toClassic(kit.system()))
            .systemActorOf(props, UUID.randomUUID().toString()));
  }

  /** Ends a life, and begins the next. */
  public ActorRef<Object> restart(ActorRef<Object> role, Props props) {
    Adapter.toClassic(kit.system()).stop(Adapter.toClassic(role));
    kit.createTestProbe().expectTerminated(role);
    return start(props);
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
