package io.troupe.sharding.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.samples.EventScript;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.serialization.JSerializer;

/** An entity whose state lists its events. Its classes are stored by their names. */
final class Diary {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Diary");
  static final Entity<Command, ?> ENTITY = Entity.of(TYPE, it -> create(it.getEntityId()));
  static final View<Page> PAGES = View.of("pages", Page.class);
  static final int SERIALIZER = 7_801;

  static final DurableEffects<Command, Text, Page> EFFECTS =
      DurableEffects.ofEvents(TYPE, Text.class, Page.class)
          .on(
              Planned.class,
              (page, e, out) -> out.schedule("plan", Duration.ofDays(9), new Remind(e.text())))
          .on(Struck.class, (page, e, out) -> out.cancel("plan"))
          .on(Shared.class, (page, e, out) -> out.send(TYPE, e.text(), new Invite("come")));

  interface Text {
    String text();
  }

  interface Command {}

  record Write(Text event, ActorRef<Thanks> replyTo) implements Command {}

  record Remind(String text) implements Command, Text {}

  record Invite(String text) implements Command, Text {}

  record Noted(String text) implements Text {}

  record Planned(String text) implements Text {}

  record Struck(String text) implements Text {}

  record Shared(String text) implements Text {}

  record Page(String text) implements Text {}

  record Thanks(String text) implements Text {}

  public static final class ByClassName extends JSerializer {
    @Override
    public int identifier() {
      return SERIALIZER;
    }

    @Override
    public boolean includeManifest() {
      return true;
    }

    @Override
    public byte[] toBinary(Object object) {
      return ((Text) object).text().getBytes(UTF_8);
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
      String text = new String(bytes, UTF_8);
      if (text.equals("needs a lost jar")) {
        throw new NoClassDefFoundError("org/example/Money");
      }
      try {
        return manifest.getDeclaredConstructor(String.class).newInstance(text);
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(e);
      }
    }
  }

  private Diary() {}

  static Config config(String more) {
    return ConfigFactory.parseString(
            """
            pekko.actor { serializers.text = "%s", serialization-bindings { "%s" = text } }
            pekko.persistence.journal.plugin = troupe.sharding.journal
            pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
            %s
            """
                .formatted(ByClassName.class.getName(), Text.class.getName(), more))
        .withFallback(ConfigFactory.load());
  }

  static Behavior<Command> create(String id) {
    return create(id, (page, event) -> new Page(page.text() + event.text()));
  }

  /** Sends are not handled, so they keep waiting. */
  static Behavior<Command> create(String id, EventHandler<Page, Text> handler) {
    return EventScript.<Command, Text, Page>from(new Page(""))
        .onCommand((effect, page, command) ->
            command instanceof Write write
                ? effect.persist(write.event()).thenReply(write.replyTo(), it -> new Thanks(""))
                : effect.unhandled())
        .onEvent(handler)
        .storedAs(PersistenceId.of(TYPE.name(), id));
  }
}
