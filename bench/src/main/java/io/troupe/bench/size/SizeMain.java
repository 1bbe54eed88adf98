package io.troupe.bench.size;

import io.troupe.bench.driver.EmptyStore;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.OfferedLoad;
import io.troupe.bench.driver.Share;
import io.troupe.bench.events.Application;
import io.troupe.bench.events.Store;
import io.troupe.bench.events.TagReplay;
import java.net.URI;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;

/** One node of {@link SizeBenchmark}, on either side. It ends without a leadership transfer. */
final class SizeMain implements ForkedJvm.Program {
  private final ActorSystem<?> system;
  private final Dataset data;
  private final Orders orders;
  private final OfferedLoad callers;
  private final Replay replay;

  private SizeMain(String[] arguments) {
    Store store = Store.valueOf(arguments[0]);
    this.data =
        new Dataset(Double.parseDouble(arguments[3]), Dataset.Content.valueOf(arguments[4]));
    this.system = Nodes.start(Application.SYSTEM, Integer.parseInt(arguments[2]), arguments[5]);
    this.orders = new Orders(store.sharding(system), data);
    this.callers = new OfferedLoad(1, orders::changeAny);
    this.replay = new Replay(new TagReplay(system, store), Integer.parseInt(arguments[1]));
  }

  /**
   * Arguments: the store, the node's number, its port, the gigabytes, the content, the settings.
   */
  public static void main(String[] arguments) {
    System.exit(ForkedJvm.serve(_ -> new SizeMain(arguments)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    String[] words = request.split(" ", -1);
    return switch (Step.valueOf(words[0])) {
      case STARTED -> MeasuredRun.NONE;
      case CALL -> Share.of(callers.change(number(words[1])));
      case WAKE -> Share.of(orders.wake(number(words[1]), number(words[2])));
      case WARM_UP ->
          after(() -> orders.warmUp(number(words[1]), number(words[2]), number(words[3])));
      case CREATE_OFFSETS -> after(replay::createTables);
      case BEGIN_REPLAY -> after(() -> replay.begin(number(words[1])));
      case END_REPLAY -> after(replay::awaitEnd);
      case WHOLE -> after(() -> new Operator(system).awaitWhole());
      case FILL -> giving(TroupeFill.run(system, data));
      case GROW -> after(() -> new Operator(system).grow());
      case COMPACTED -> after(() -> new Operator(system).awaitCompactions());
      case REPLACE -> after(() -> new Operator(system).replace(words[1]));
      case BACK_UP -> after(() -> new Operator(system).backUp(URI.create(words[1])));
      case PLACED -> after(() -> EmptyStore.begin(system));
      case RESTORE -> after(() -> new Operator(system).restore(URI.create(words[1])));
      case READ_ALL -> giving(new TroupeReads(system, data).all(Long.parseLong(words[1])));
      case READ_TAGS ->
          giving(new TroupeReads(system, data).tags(number(words[1]), Long.parseLong(words[2])));
      case CHECK_STATES -> after(() -> new TroupeReads(system, data).checkStates());
    };
  }

  private static int number(String word) {
    return Integer.parseInt(word);
  }

  private static MeasuredRun after(Runnable work) {
    work.run();
    return MeasuredRun.NONE;
  }

  /** A figure would lose the last bits. */
  private static MeasuredRun giving(long number) {
    return new MeasuredRun(Map.of(), String.valueOf(number));
  }
}
