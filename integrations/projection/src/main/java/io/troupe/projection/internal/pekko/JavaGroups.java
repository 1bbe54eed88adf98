package io.troupe.projection.internal.pekko;

import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.projection.scaladsl.Handler;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/** Gives a handler its groups as Java lists. Pekko's adapter would hide an {@code ActorHandler}. */
record JavaGroups<E>(Handler<List<E>> handler) implements Handler<Seq<E>> {
  @Override
  public Future<Done> start() {
    return handler.start();
  }

  @Override
  public Future<Done> process(Seq<E> group) {
    return handler.process(CollectionConverters.asJava(group));
  }

  @Override
  public Future<Done> stop() {
    return handler.stop();
  }
}
