package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Share;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Health;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;

/** The program of one node of {@link ContestantJvms}. A request begins with a {@link Step}. */
final class NodeMain implements ForkedJvm.Program {
  /** The requests, with the words that follow them. */
  enum Step {
    /** Creates the tables of PostgreSQL. */
    CREATE_SCHEMA,
    /** Is answered when an entity has answered. */
    READY,
    /** KIND: is answered when the entities of that load are in memory. */
    PREPARE,
    /** KIND PER_SECOND SECONDS: is answered with the node's {@link Share} of the load. */
    RUN,
    /** PER_SECOND: offers events until the next such request; is answered with the load before. */
    OFFER,
    /** ENTITIES: stores the node's share of the {@link Past}. */
    FILL,
    /** ENTITIES: is answered when the node's workers have replayed the {@link Past}. */
    REPLAY,
    /** Is answered with the seconds for which the JVM has compiled. */
    COMPILED,
    /** Is answered with the text of what the node's callers have written. */
    WRITES,
    /** That text of each other node: is answered with the events read back, and the settings. */
    READ_BACK,
    /** COUNT: fails unless so many nodes of Troupe are away, and all shards are served. */
    CHECK_AWAY,
    /** Ends the ActorSystem in order. */
    STOP
  }

  private static final MeasuredRun DONE = new MeasuredRun(Map.of(), "");

  private final Application own;
  private final EntityWorkload workload;
  private final TagReplay replay;
  private final int node;
  private final int nodes;

  private NodeMain(String[] arguments, Path directory) {
    Store store = Store.valueOf(arguments[0]);
    this.node = Integer.parseInt(arguments[1]);
    this.nodes = Integer.parseInt(arguments[2]);
    String settings = arguments[5] + "\ntroupe.data-dir = \"%s\"\n".formatted(directory);
    this.own = new Application(store, node, Integer.parseInt(arguments[4]), settings);
    this.workload = new EntityWorkload(own, node, nodes, Integer.parseInt(arguments[3]));
    this.replay = new TagReplay(own.system(0), store);
  }

  /** Arguments: store, the node's number, numbers of nodes and of entities, port, settings. */
  public static void main(String[] arguments) {
    System.exit(ForkedJvm.serve(directory -> new NodeMain(arguments, directory)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    String[] words = request.split(" ", -1);
    return switch (Step.valueOf(words[0])) {
      case CREATE_SCHEMA -> after(this::createSchema);
      case READY -> after(workload::awaitAnswer);
      case PREPARE -> after(() -> workload.prepare(Load.Kind.valueOf(words[1])));
      case RUN ->
          Share.of(
              workload.run(
                  new Load(Load.Kind.valueOf(words[1]), Integer.parseInt(words[2])),
                  Double.parseDouble(words[3])));
      case OFFER -> Share.of(workload.offer(Integer.parseInt(words[1])));
      case FILL -> after(() -> fill(Integer.parseInt(words[1])));
      case REPLAY ->
          after(() -> replay.run(Past.share(Past.TAGS, node, nodes), Integer.parseInt(words[1])));
      case COMPILED -> {
        long millis = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
        yield new MeasuredRun(Map.of(Figure.SECONDS, millis / 1e3), "");
      }
      case WRITES -> new MeasuredRun(Map.of(), workload.writes());
      case READ_BACK -> {
        for (int other = 1; other < words.length; other++) {
          workload.addWrites(words[other]);
        }
        yield new MeasuredRun(
            Map.of(Figure.VERIFIED, (double) workload.readBack()), own.leaseSetting());
      }
      case CHECK_AWAY -> after(() -> checkAway(Integer.parseInt(words[1])));
      case STOP -> after(own::close);
    };
  }

  private static MeasuredRun after(Runnable work) {
    work.run();
    return DONE;
  }

  private void createSchema() {
    own.createSchema();
    replay.createTables();
  }

  private void fill(int entities) {
    new Accounts(own, Account.TYPE, Past.PREFIX, entities)
        .fill(Past.share(entities, node, nodes), Past.EVENTS_EACH);
  }

  private void checkAway(int count) {
    Health health = ShardingAdmin.get(own.system(0)).health().orElseThrow();
    if (health.away().size() != count || !health.unavailable().isEmpty()) {
      throw new IllegalStateException(
          "the store is not at rest; free the cores, or raise --warmup: " + health.problems());
    }
  }
}
