package io.troupe.bench.events;

import com.sun.management.ThreadMXBean;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Share;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
    /** EVENTS: stores the node's share of so many events. */
    AGE,
    /** Starts the types of all {@link Call}s. */
    START_CALLS,
    /** CALL: is answered when this node can make that call. */
    PREPARE_CALL,
    /** CALL SECONDS: is answered with the times of such calls, as a {@link Share}. */
    CALL,
    /**
     * Is answered with the counts of {@link Answers}, the garbage, and the seconds of compiling.
     */
    COUNTS,
    /** Is answered with the text of what the node's callers have written. */
    WRITES,
    /** That text of each other node: is answered with the events read back, and the settings. */
    READ_BACK
  }

  private static final MeasuredRun DONE = new MeasuredRun(Map.of(), "");

  private final Application own;
  private final EntityWorkload workload;
  private @Nullable Calls calls;

  private NodeMain(String[] arguments, Path directory) {
    Store store = Store.valueOf(arguments[0]);
    int node = Integer.parseInt(arguments[1]);
    int nodes = Integer.parseInt(arguments[2]);
    String settings = arguments[5] + "\ntroupe.data-dir = \"%s\"\n".formatted(directory);
    this.own = new Application(store, Integer.parseInt(arguments[4]), settings);
    this.workload = new EntityWorkload(own, node, nodes, Integer.parseInt(arguments[3]));
  }

  /** Arguments: store, the node's number, numbers of nodes and of entities, port, settings. */
  public static void main(String[] arguments) {
    System.exit(ForkedJvm.serve(directory -> new NodeMain(arguments, directory)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    String[] words = request.split(" ", -1);
    return switch (Step.valueOf(words[0])) {
      case CREATE_SCHEMA -> after(own::createSchema);
      case READY -> after(workload::awaitAnswer);
      case PREPARE -> after(() -> workload.prepare(Load.Kind.valueOf(words[1])));
      case RUN ->
          Share.of(
              workload.run(
                  new Load(Load.Kind.valueOf(words[1]), Integer.parseInt(words[2])),
                  Double.parseDouble(words[3])));
      case AGE -> after(() -> workload.age(Long.parseLong(words[1])));
      case START_CALLS -> after(this::calls);
      case PREPARE_CALL -> after(() -> calls().prepare(Call.parse(words[1])));
      case CALL -> Share.of(calls().run(Call.parse(words[1]), Double.parseDouble(words[2])));
      case COUNTS -> counts();
      case WRITES -> new MeasuredRun(Map.of(), workload.writes());
      case READ_BACK -> {
        for (int other = 1; other < words.length; other++) {
          workload.addWrites(words[other]);
        }
        yield new MeasuredRun(
            Map.of(Figure.VERIFIED, (double) workload.readBack()), own.leaseSetting());
      }
    };
  }

  private static MeasuredRun after(Runnable work) {
    work.run();
    return DONE;
  }

  /** Only a run with calls has their types, which an earlier build may be unable to start. */
  private Calls calls() {
    if (calls == null) {
      calls = new Calls(own);
    }
    return calls;
  }

  private MeasuredRun counts() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    return own.answers()
        .counts()
        .with(Figure.HEAP_BYTES, threads.getTotalThreadAllocatedBytes())
        .with(
            Figure.SECONDS,
            ManagementFactory.getCompilationMXBean().getTotalCompilationTime() / 1e3);
  }
}
