package io.troupe.demo.trial;

import io.troupe.demo.trial.Answer.Answered;
import io.troupe.demo.trial.Answer.Unknown;
import io.troupe.demo.trial.Reply.Found;
import io.troupe.demo.trial.Request.CompareAndSet;
import io.troupe.demo.trial.Request.Delete;
import io.troupe.demo.trial.Request.Get;
import io.troupe.demo.trial.Request.Put;
import io.troupe.testkit.linearizability.HistoryRecorder;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that put, get, delete and compare-and-set a handful of keys, one request after another
 * each, and record what they see. After some seconds they go on to other keys: writes of unknown
 * outcome may take effect for ever, and each makes its key harder to check. Some values get a key
 * of their own, so that each of them must be there at the end.
 */
final class Clients implements AutoCloseable {
  static final int COUNT = 6;

  private static final int KEYS = 5;
  private static final Duration SAME_KEYS = Duration.ofSeconds(10);
  private static final int PACE_MILLIS_MAX = 12;
  private static final double ANOTHER_NODE = 0.05;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final List<URI> nodes;
  private final StoreClient store = new StoreClient(StoreClient.USUAL_TIMEOUT);
  private final HistoryRecorder<Request, Reply> recorder = new HistoryRecorder<>();
  private final Versions versions = new Versions();
  private final Tally tally;
  private final long startNanos = System.nanoTime();
  private final AtomicLong processes = new AtomicLong();
  private final AtomicLong values = new AtomicLong();
  private final ConcurrentSkipListSet<String> keys = new ConcurrentSkipListSet<>();
  private final Workers workers = new Workers("client");

  private Clients(List<URI> nodes, Tally tally) {
    this.nodes = nodes;
    this.tally = tally;
  }

  static Clients start(List<NodeProcess> nodes, Tally tally, long seed) {
    Clients clients = new Clients(nodes.stream().map(NodeProcess::url).toList(), tally);
    clients.workers.start(COUNT, number -> clients.work(new Random(seed + number)));
    return clients;
  }

  HistoryRecorder<Request, Reply> recorder() {
    return recorder;
  }

  private void work(Random random) {
    long process = processes.incrementAndGet();
    URI node = nodes.get(random.nextInt(nodes.size()));
    Map<String, Optional<String>> seen = new HashMap<>();
    while (workers.goOn()) {
      Request request = draw(random, seen);
      Answer answer = ask(process, node, request);
      if (answer instanceof Answered answered) {
        remember(request, answered.reply(), seen);
      } else {
        seen.remove(request.key());
      }
      if (answer instanceof Unknown) {
        process = processes.incrementAndGet();
      }
      if (!(answer instanceof Answered) || random.nextDouble() < ANOTHER_NODE) {
        node = nodes.get(random.nextInt(nodes.size()));
      }
      Waiting.pause(Duration.ofMillis(random.nextInt(PACE_MILLIS_MAX)).toNanos());
    }
  }

  private Request draw(Random random, Map<String, Optional<String>> seen) {
    long epoch = (System.nanoTime() - startNanos) / SAME_KEYS.toNanos();
    String key = String.format("t%03d-k%d", epoch, random.nextInt(KEYS));
    String value = "v" + values.incrementAndGet();
    int dice = random.nextInt(100);
    Request request =
        dice < 30
            ? new Get(key)
            : dice < 37
                ? new Delete(key)
                : dice < 50
                    ? new Put("once-" + value, value)
                    : dice < 70
                        ? new Put(key, value)
                        : new CompareAndSet(key, value, seen.getOrDefault(key, Optional.empty()));
    keys.add(request.key());
    return request;
  }

  private static void remember(Request request, Reply reply, Map<String, Optional<String>> seen) {
    if (reply instanceof Found found) {
      seen.put(request.key(), found.value());
    } else if (request instanceof Put put) {
      seen.put(request.key(), Optional.of(put.value()));
    } else if (reply.equals(new Reply.Compared(true))) {
      seen.put(request.key(), Optional.of(((CompareAndSet) request).value()));
    } else {
      seen.remove(request.key());
    }
  }

  private Answer ask(long process, URI node, Request request) {
    long version =
        request instanceof CompareAndSet compare
            ? compare.expected().map(versions::of).orElse(0L)
            : 0;
    long id = recorder.invoke(process, request);
    Answer answer = store.ask(node, request, version);
    switch (answer) {
      case Answered answered -> {
        recorder.returned(id, answered.reply());
        note(request, answered);
      }
      case Unknown _ -> recorder.unknown(id);
      case Answer.WithoutEffect _ -> recorder.failed(id);
    }
    tally.answer(request, answer);
    return answer;
  }

  private void note(Request request, Answered answered) {
    if (answered.version() != 0) {
      versions
          .note(valueIn(request, answered.reply()), answered.version())
          .ifPresent(wrong -> {
            throw new TrialFailure(wrong);
          });
    }
  }

  private static String valueIn(Request request, Reply reply) {
    if (reply instanceof Found found) {
      return found.value().orElseThrow();
    }
    return request instanceof Put put ? put.value() : ((CompareAndSet) request).value();
  }

  /**
   * Reads every key that was ever used, once more, once the clients have stopped. Any node that
   * answers will do. What was acknowledged and is not there now makes the history unlinearizable.
   *
   * @param running nodes whose process runs
   */
  void readAll(List<NodeProcess> running) {
    AtomicInteger turn = new AtomicInteger();
    for (String key : keys) {
      long process = processes.incrementAndGet();
      Waiting.until(
          "an answer to get " + key,
          TIMEOUT,
          () ->
              Optional.of(
                      ask(
                          process,
                          running.get(turn.getAndIncrement() % running.size()).url(),
                          new Get(key)))
                  .filter(Answered.class::isInstance));
    }
  }

  /**
   * Stops the clients, and waits for their last answers.
   *
   * @throws TrialFailure if a client saw what cannot be
   */
  @Override
  public void close() {
    workers.stop();
    workers.awaitEnd();
  }
}
