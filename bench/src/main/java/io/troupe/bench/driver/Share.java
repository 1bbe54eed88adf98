package io.troupe.bench.driver;

import io.troupe.bench.driver.ClosedLoop.Done;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/** Carries one node's share of a load to the parent JVM, where the shares are added. */
public final class Share {
  private Share() {}

  /** Returns the answer of a node, with the whole histogram of its latencies. */
  public static MeasuredRun of(Done done) {
    ByteBuffer buffer = ByteBuffer.allocate(done.latencies().getNeededByteBufferCapacity());
    int length = done.latencies().encodeIntoCompressedByteBuffer(buffer);
    String latencies = Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
    return new MeasuredRun(
        Map.of(), done.operations() + " " + done.failures() + " " + done.nanos() + " " + latencies);
  }

  /** Returns the load of nodes that have worked side by side. Its rate is the sum of theirs. */
  public static Done sum(List<MeasuredRun> shares) {
    Histogram latencies = new Histogram(3);
    long operations = 0;
    long failures = 0;
    double perNano = 0;
    for (MeasuredRun share : shares) {
      String[] words = share.settings().split(" ", -1);
      long own = Long.parseLong(words[0]);
      operations += own;
      failures += Long.parseLong(words[1]);
      perNano += own == 0 ? 0 : own / Double.parseDouble(words[2]);
      latencies.add(decode(words[3]));
    }
    return new Done(operations, failures, latencies, Math.round(operations / perNano));
  }

  private static Histogram decode(String text) {
    try {
      return Histogram.decodeFromCompressedByteBuffer(
          ByteBuffer.wrap(Base64.getDecoder().decode(text)), 0);
    } catch (DataFormatException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
