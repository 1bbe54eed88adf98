package io.troupe.simulator.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.paxos.register.Change;
import io.troupe.protocols.paxos.register.ChangeOutcome;
import io.troupe.protocols.paxos.register.ChangeOutcome.Committed;
import io.troupe.protocols.paxos.register.ChangeOutcome.Rejected;
import io.troupe.protocols.paxos.register.RegisterInput;
import io.troupe.protocols.paxos.register.RegisterKey;
import io.troupe.protocols.paxos.register.RegisterState;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.group.ClientHistory;
import io.troupe.simulator.group.Registers;
import io.troupe.simulator.group.Successes;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/** Clients of the registers. What they asked for and were told is checked in the end (L1). */
final class RegisterClients {
  static final int KEYS = 2;

  private final RandomGenerator random;
  private final Coverage coverage;
  private final Successes successes;
  private final ClientHistory history = new ClientHistory();
  private long lastId;
  private long lastValue;

  RegisterClients(RandomGenerator random, Coverage coverage, Successes successes) {
    this.random = random;
    this.coverage = coverage;
    this.successes = successes;
  }

  static RegisterKey key(int number) {
    return new RegisterKey("key " + number);
  }

  /** Returns something that a client may ask for at any time. */
  RegisterInput anything() {
    int key = random.nextInt(KEYS);
    return switch (random.nextInt(10)) {
      case 0, 1 -> read(key);
      case 2, 3, 4 -> request(new Registers.Write(key, ++lastValue));
      case 5, 6, 7 -> {
        long recent = Math.max(0, lastValue - random.nextInt(2 * KEYS));
        yield request(new Registers.Cas(key, recent, ++lastValue));
      }
      case 8 -> delete(key);
      default -> collect(key);
    };
  }

  RegisterInput read(int key) {
    return request(new Registers.Read(key));
  }

  RegisterInput delete(int key) {
    return request(new Registers.Delete(key));
  }

  /** Returns a request to collect a tombstone. To clients it is a read. */
  RegisterInput collect(int key) {
    return ask(new Registers.Read(key), RegisterInput.Collect::new);
  }

  private RegisterInput request(Registers.Input input) {
    Change change = state -> encode(input.after(decode(state)));
    return ask(input, (id, key) -> new RegisterInput.Request(id, key, change));
  }

  private RegisterInput ask(
      Registers.Input input, BiFunction<Long, RegisterKey, RegisterInput> request) {
    long id = ++lastId;
    history.asked(id, input);
    return request.apply(id, key(input.key()));
  }

  /** I21: the change was done that was asked for. */
  void finished(long id, ChangeOutcome outcome) {
    coverage.count(outcome.getClass().getSimpleName(), 1);
    switch (outcome) {
      case Committed committed -> {
        Registers.Input input = history.input(id);
        long before = decode(committed.before());
        long after = decode(committed.after());
        if (input.after(before) != after) {
          throw new InvariantViolation("I21", input + " made " + after + " of " + before);
        }
        history.answered(id, before);
        successes.add();
        countDone(input, before, after);
      }
      case Rejected _ -> history.refused(id);
      case ChangeOutcome.Unknown _ -> {}
    }
  }

  private void countDone(Registers.Input input, long before, long after) {
    if (input instanceof Registers.Cas) {
      coverage.count(before == after ? "CAS_FAILED" : "CAS_DONE", 1);
    } else if (input instanceof Registers.Delete && before != Registers.EMPTY) {
      coverage.count("DELETED", 1);
    } else if (input instanceof Registers.Write && before == Registers.EMPTY) {
      coverage.count("WRITTEN_ANEW", 1);
    }
  }

  /** L1: what clients saw is linearizable. */
  void check() {
    history.check(coverage);
  }

  private static long decode(RegisterState state) {
    return state
        .value()
        .map(bytes -> Long.parseLong(new String(bytes.sharedArray(), UTF_8)))
        .orElse(Registers.EMPTY);
  }

  private static RegisterState encode(long value) {
    return value == Registers.EMPTY
        ? RegisterState.EMPTY
        : RegisterState.of(Bytes.wrap(Long.toString(value).getBytes(UTF_8)));
  }
}
