package io.troupe.persistence.plugin;

import org.apache.pekko.Done;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** Adapts a durable state store for Java to Scala, and to {@code DurableStateBehavior}. */
public class ScalaStateStore implements DurableStateUpdateStore<Object> {
  private final org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore<Object> store;

  public ScalaStateStore(
      org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore<Object> store) {
    this.store = store;
  }

  @Override
  public Future<GetObjectResult<Object>> getObject(String persistenceId) {
    return FutureConverters.asScala(store.getObject(persistenceId))
        .map(result -> result.toScala(), ExecutionContext.parasitic$.MODULE$);
  }

  @Override
  public Future<Done> upsertObject(String persistenceId, long revision, Object value, String tag) {
    return FutureConverters.asScala(store.upsertObject(persistenceId, revision, value, tag));
  }

  @Override
  @SuppressWarnings("deprecation") // Pekko's interface requires it
  public Future<Done> deleteObject(String persistenceId) {
    return FutureConverters.asScala(store.deleteObject(persistenceId));
  }

  @Override
  public Future<Done> deleteObject(String persistenceId, long revision) {
    return FutureConverters.asScala(store.deleteObject(persistenceId, revision));
  }
}
