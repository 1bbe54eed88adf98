package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.OpenLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;

/** A running contestant, on whose entities one {@link Load} after the other is put. */
final class EntityWorkload implements AutoCloseable {
  private final int entities;
  private final Application nodes;
  private final Accounts usual;
  private final Accounts leased;
  private final Accounts plain;

  /** Starts the nodes in a new directory, and returns when one entity has answered. */
  EntityWorkload(Deployment deployment, int entities, Path directory) throws IOException {
    this.entities = entities;
    this.nodes = new Application(deployment, Files.createDirectory(directory));
    this.usual = new Accounts(nodes, Account.TYPE, "usual", entities);
    this.leased = new Accounts(nodes, Account.UNDER_LEASE, "usual", entities);
    this.plain = new Accounts(nodes, Account.TYPE, Application.WITHOUT_SNAPSHOTS, entities);
    try {
      usual.start(1);
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /** Returns when the entities of a load are in memory. */
  void prepare(Load load) {
    accounts(load.kind()).start(entities);
  }

  /** Puts the load on, and returns when no request is under way any more. */
  Done run(Load load, double seconds) {
    if (load.perSecond() == 0) {
      // Each caller goes round the nodes. If it stayed at one, the callers at their entity's node
      // would make most of the requests.
      return ClosedLoop.run(
          entities,
          seconds,
          (caller, number) -> ask(load.kind(), caller, (caller + number) % nodes.size()));
    }
    ThreadLocalRandom random = ThreadLocalRandom.current();
    return OpenLoop.run(
        load.perSecond(),
        seconds,
        () -> ask(load.kind(), random.nextInt(entities), random.nextInt(nodes.size())));
  }

  private CompletionStage<?> ask(Load.Kind kind, int entity, int node) {
    Accounts accounts = accounts(kind);
    return switch (kind) {
      case EVENTS, WITHOUT_SNAPSHOTS -> accounts.post(entity, node);
      case ANSWERS, ANSWERS_UNDER_LEASE -> accounts.get(entity, node);
      case LOCAL_ANSWERS, LOCAL_ANSWERS_UNDER_LEASE -> accounts.get(entity, accounts.home(entity));
    };
  }

  private Accounts accounts(Load.Kind kind) {
    if (kind == Load.Kind.WITHOUT_SNAPSHOTS) {
      return plain;
    }
    return kind.isUnderLease() ? leased : usual;
  }

  /** Returns how many events were found; throws if one that was acknowledged is missing. */
  long readBack() {
    return usual.readBack() + plain.readBack();
  }

  /** Returns the settings that decide the result, for the report. */
  String settings() {
    return nodes.checkedSettings();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
