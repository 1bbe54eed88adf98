package io.troupe.actors.spi;

import java.util.function.Supplier;
import org.apache.pekko.actor.Actor;
import org.apache.pekko.actor.Props;
import scala.reflect.ClassTag;

/** {@code Props.create} for Pekko 1 and Pekko 2, whose Java APIs take different function types. */
public final class PortableProps {
  private PortableProps() {}

  /** Returns the props of a classic actor, which {@code creator} makes anew at each call. */
  public static <T extends Actor> Props create(Class<T> type, Supplier<T> creator) {
    return Props.apply(creator::get, ClassTag.<T>apply(type));
  }
}
