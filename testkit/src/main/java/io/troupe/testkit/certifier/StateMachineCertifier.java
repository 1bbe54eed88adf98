package io.troupe.testkit.certifier;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Checks a {@link StateMachine} and its codecs against the {@link Law}s that a replicated group
 * relies on: makes logs of commands from a seed, has many instances apply them, with snapshots,
 * restores and queries at every index, and compares replies and states.
 *
 * <p>The defaults: 20 logs of 100 commands, made from the seeds 1 to 20, so that each build tries
 * the same. A log of n commands takes about n² applications and holds n snapshots in memory.
 *
 * <p>It finds what shows in one JVM and in the order of milliseconds. It does not see what depends
 * on the day, the default locale or time zone, the environment or the node, nor data races. See
 * {@link Certificate#fingerprint} for what depends on the JVM.
 *
 * <p>Immutable: each setting gives another certifier.
 */
public final class StateMachineCertifier<C, Q, R> {
  private static final int LOGS = 20;
  private static final int COMMANDS_PER_LOG = 100;

  private final MachineUnderTest<C, Q, R> subject;
  private final Logs<C, Q> source;
  private final long seed;
  private final int logs;

  private StateMachineCertifier(
      MachineUnderTest<C, Q, R> subject, Logs<C, Q> source, long seed, int logs) {
    this.subject = subject;
    this.source = source;
    this.seed = seed;
    this.logs = logs;
  }

  /** Certifies the machine and the codecs of {@code group}. */
  public static <C, Q, R> StateMachineCertifier<C, Q, R> of(ReplicatedGroup<C, Q, R> group) {
    return new StateMachineCertifier<>(
        MachineUnderTest.of(group),
        new Logs<>(Source.none(), Source.none(), COMMANDS_PER_LOG),
        1,
        LOGS);
  }

  /** Sets a generator of commands. {@code draw} must take all randomness from its argument. */
  public StateMachineCertifier<C, Q, R> commands(
      Function<? super RandomGenerator, ? extends C> draw) {
    return with(new Logs<>(Source.drawn(draw), source.queries(), source.length()));
  }

  /**
   * Sets example commands. The first log is these in their order; all other logs pick from them at
   * random.
   */
  public StateMachineCertifier<C, Q, R> commands(List<? extends C> examples) {
    return with(new Logs<>(Source.of(examples), source.queries(), source.length()));
  }

  /** Sets a generator of queries. Up to two are asked after each command. */
  public StateMachineCertifier<C, Q, R> queries(
      Function<? super RandomGenerator, ? extends Q> draw) {
    return with(new Logs<>(source.commands(), Source.drawn(draw), source.length()));
  }

  /**
   * Sets example queries. Up to two are asked after each command, and all after the example
   * commands.
   */
  public StateMachineCertifier<C, Q, R> queries(List<? extends Q> examples) {
    return with(new Logs<>(source.commands(), Source.of(examples), source.length()));
  }

  /** Sets the seed of the first log; the next log has the next seed. */
  public StateMachineCertifier<C, Q, R> seed(long first) {
    return new StateMachineCertifier<>(subject, source, first, logs);
  }

  /** Sets how many logs are generated. */
  public StateMachineCertifier<C, Q, R> logs(int count) {
    return new StateMachineCertifier<>(subject, source, seed, atLeastOne("logs", count));
  }

  public StateMachineCertifier<C, Q, R> commandsPerLog(int count) {
    int checked = atLeastOne("commandsPerLog", count);
    return with(new Logs<>(source.commands(), source.queries(), checked));
  }

  /**
   * Compares snapshots by their meaning, as their bytes may differ though the state is equal:
   * {@code meaning} gives what must be equal, as a value with {@code equals}, e.g. a map.
   */
  public StateMachineCertifier<C, Q, R> comparingSnapshotsBy(Function<byte[], ?> meaning) {
    return new StateMachineCertifier<>(subject.meaning(meaning), source, seed, logs);
  }

  /**
   * Tries all logs.
   *
   * @throws LawBroken at the first law that does not hold, with the shortest log found that shows
   *     it
   * @throws IllegalStateException if there are no commands
   */
  public Certificate certify() {
    if (source.commands().draw().isEmpty()) {
      throw new IllegalStateException("there are no commands: call commands(...) before certify()");
    }
    List<List<LogStep<C, Q>>> tried = new ArrayList<>();
    Fingerprint fingerprint = new Fingerprint();
    if (!source.commands().examples().isEmpty()) {
      tried.add(source.examples(seed));
      fingerprint.add(subject.replies(), check(tried.get(0), seed, "the examples in their order"));
    }
    for (long next = seed; next < seed + logs; next++) {
      List<LogStep<C, Q>> log = source.drawn(next);
      tried.add(log);
      String repeat = ".seed(%d).logs(1).commandsPerLog(%d)".formatted(next, source.length());
      fingerprint.add(subject.replies(), check(log, next, repeat));
    }
    return certificate(tried, fingerprint.shown());
  }

  private Certificate certificate(List<List<LogStep<C, Q>>> tried, String fingerprint) {
    int commands = tried.stream().mapToInt(List::size).sum();
    int queries =
        tried.stream().flatMap(List::stream).mapToInt(step -> step.queries().size()).sum();
    int restores = 2 * (commands + tried.size());
    return new Certificate(seed, tried.size(), commands, queries, restores, fingerprint);
  }

  private LawCheck.Evidence<R> check(List<LogStep<C, Q>> log, long logSeed, String repeat) {
    try {
      return new LawCheck<>(subject, log).check();
    } catch (Finding finding) {
      throw new LogShrinker<>(subject, log, finding).shrink().report(logSeed, repeat);
    }
  }

  private StateMachineCertifier<C, Q, R> with(Logs<C, Q> other) {
    return new StateMachineCertifier<>(subject, other, seed, logs);
  }

  private static int atLeastOne(String name, int count) {
    if (count < 1) {
      throw new IllegalArgumentException(name + " must be at least 1, not " + count);
    }
    return count;
  }
}
