package io.troupe.persistence.plugin;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.Actor;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import scala.PartialFunction;
import scala.runtime.AbstractPartialFunction;
import scala.runtime.BoxedUnit;

/** Lets a plugin see its messages before Pekko's class for journals or snapshot stores does. */
@InternalApi
public final class Interception {
  private Interception() {}

  /**
   * Call this at the end of the plugin's constructor.
   *
   * @param handler gets each message, and Pekko's handler, to which it may pass a message
   */
  public static void install(Actor plugin, BiConsumer<Object, Consumer<Object>> handler) {
    PartialFunction<Object, BoxedUnit> receive = plugin.receive();
    Consumer<Object> pekko =
        message -> {
          if (receive.isDefinedAt(message)) {
            receive.apply(message);
          } else {
            plugin.unhandled(message);
          }
        };
    plugin
        .context()
        .become(
            new AbstractPartialFunction<Object, BoxedUnit>() {
              @Override
              public boolean isDefinedAt(Object message) {
                return true;
              }

              @Override
              public BoxedUnit apply(Object message) {
                handler.accept(message, pekko);
                return BoxedUnit.UNIT;
              }
            });
  }

  /**
   * Like {@link #install}, for a snapshot store that saves a snapshot wholly or not at all.
   *
   * <p>The failure of a save goes straight to the persistent actor. Pekko's class would delete all
   * snapshots of that sequence number, even a confirmed one whose events are deleted.
   */
  public static void installInSnapshotStore(
      Actor store, BiConsumer<Object, Consumer<Object>> handler) {
    install(
        store,
        (message, pekko) -> {
          if (message instanceof SaveSnapshotFailure) {
            store.sender().tell(message, store.self());
          } else {
            handler.accept(message, pekko);
          }
        });
  }
}
