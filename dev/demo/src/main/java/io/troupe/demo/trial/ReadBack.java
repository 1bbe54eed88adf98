package io.troupe.demo.trial;

import io.troupe.demo.trial.Ledger.Write;
import io.troupe.protocols.Bytes;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads back, through all nodes, what the ledger says must be there and what must not. */
final class ReadBack {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
  private static final int READERS = 8;

  private final LocalCluster cluster;
  private final Ledger ledger;
  private final AtomicInteger done = new AtomicInteger();
  private final ConcurrentSkipListSet<String> lost = new ConcurrentSkipListSet<>();
  private final ConcurrentSkipListSet<String> resurrected = new ConcurrentSkipListSet<>();

  ReadBack(LocalCluster cluster, Ledger ledger) {
    this.cluster = cluster;
    this.ledger = ledger;
  }

  /** Returns how many writes have been read so far; any thread may ask. */
  int done() {
    return done.get();
  }

  /**
   * Reads everything.
   *
   * @throws TrialFailure if the nodes do not answer for half a minute
   */
  Verdict run() {
    int[] acknowledged = ledger.acknowledged().stream().toArray();
    int[] refused = ledger.refused().stream().toArray();
    Workers readers = new Workers("reader");
    readers.start(READERS, reader -> read(reader, acknowledged, refused));
    readers.awaitEnd();
    return new Verdict(acknowledged.length, List.copyOf(lost), List.copyOf(resurrected));
  }

  private void read(int reader, int[] acknowledged, int[] refused) {
    for (int i = reader; i < acknowledged.length; i += READERS) {
      Write write = ledger.write(acknowledged[i]);
      if (!read(write, i).equals(Optional.of(write.value()))) {
        lost.add(write.key());
      }
      done.incrementAndGet();
    }
    for (int i = reader; i < refused.length; i += READERS) {
      Write write = ledger.write(refused[i]);
      if (read(write, i).isPresent()) {
        resurrected.add(write.key());
      }
    }
  }

  private Optional<Bytes> read(Write write, int turn) {
    NodeProcess node = cluster.node(turn);
    URI key = node.url().resolve("kv/" + write.key());
    HttpResponse<byte[]> response =
        Waiting.until(
            node.name() + " answers GET /kv/" + write.key(),
            ANSWER_TIMEOUT,
            () -> cluster.api().get(key, READ_TIMEOUT, 200, 404));
    return response.statusCode() == 200
        ? Optional.of(Bytes.wrap(response.body()))
        : Optional.empty();
  }

  /**
   * The result of reading back.
   *
   * @param acknowledged how many acknowledged writes were read back
   * @param lost keys of acknowledged writes whose value was not there, or another
   * @param resurrected keys of refused writes that took place
   */
  record Verdict(int acknowledged, List<String> lost, List<String> resurrected) {
    boolean isGood() {
      return lost.isEmpty() && resurrected.isEmpty();
    }
  }
}
