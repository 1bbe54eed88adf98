package io.troupe.bench.driver;

import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Proxies on loopback that delay all bytes by half a round trip. One thread reads all connections,
 * and another writes them. A receiver that does not read holds up only its own sender. Thread-safe.
 *
 * <p>The testkit's {@code ProxiedNetwork} cannot do this job. It needs a source address for each
 * client, which a standby of PostgreSQL cannot choose, and it waits in whole milliseconds.
 */
public final class DelayedNetwork implements AutoCloseable {
  private static final int MAX_CHUNK_BYTES = 64 * 1024;

  /** With so many bytes under way, a connection is not read. */
  private static final int MAX_HELD_BYTES = 1 << 20;

  /** The bytes of one read; none at the end of a connection. */
  private record Chunk(Direction direction, ByteBuffer bytes, long dueNanos) {}

  private final long delayNanos;
  private final Selector selector = Selector.open();
  private final BlockingQueue<Chunk> underWay = new LinkedBlockingQueue<>();
  private final List<Thread> threads =
      List.of(new Thread(this::read, "network-reads"), new Thread(this::write, "network-writes"));

  /** With a round trip of zero, there are no proxies. */
  public DelayedNetwork(Duration roundTrip) throws IOException {
    this.delayNanos = roundTrip.toNanos() / 2;
    for (Thread thread : threads) {
      thread.setDaemon(true);
      thread.start();
    }
  }

  /** Returns the port at which others reach a server that listens on the given one. */
  public int publish(int port) {
    if (delayNanos == 0) {
      return port;
    }
    int published = FreePorts.take(1).get(0);
    try {
      ServerSocketChannel.open()
          .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), published))
          .configureBlocking(false)
          .register(
              selector,
              SelectionKey.OP_ACCEPT,
              new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    selector.wakeup();
    return published;
  }

  /** Returns the CPU time that the proxies have taken. */
  public long cpuNanos() {
    return threads.stream()
        .mapToLong(
            thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
        .sum();
  }

  private void read() {
    ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_CHUNK_BYTES);
    try (selector) {
      try {
        while (!Thread.currentThread().isInterrupted()) {
          selector.select(key -> onReady(key, buffer));
        }
      } finally {
        selector.keys().forEach(key -> close(key.channel()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void onReady(SelectionKey key, ByteBuffer buffer) {
    if (key.channel() instanceof ServerSocketChannel listener) {
      accept(listener, (InetSocketAddress) key.attachment());
      return;
    }
    SocketChannel source = (SocketChannel) key.channel();
    int count;
    try {
      count = source.read(buffer.clear());
    } catch (IOException reset) {
      count = -1;
    }
    if (count == 0) {
      return;
    } else if (count < 0) {
      key.cancel();
    }
    byte[] bytes = new byte[Math.max(0, count)];
    buffer.flip().get(bytes);
    Direction direction = (Direction) key.attachment();
    direction.hold(bytes.length);
    underWay.add(new Chunk(direction, ByteBuffer.wrap(bytes), System.nanoTime() + delayNanos));
  }

  private void accept(ServerSocketChannel listener, InetSocketAddress target) {
    try {
      SocketChannel client = listener.accept();
      if (client == null) {
        return;
      }
      SocketChannel server = SocketChannel.open();
      try {
        server.connect(target);
        register(client, server);
        register(server, client);
      } catch (IOException notListening) {
        close(client);
        close(server);
      }
    } catch (IOException e) {
      if (listener.isOpen()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void register(SocketChannel source, SocketChannel sink) throws IOException {
    source.setOption(StandardSocketOptions.TCP_NODELAY, true);
    SelectionKey key = source.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    key.attach(new Direction(key, sink));
  }

  private void write() {
    Set<Direction> unfinished = new HashSet<>();
    try {
      while (true) {
        Chunk chunk =
            unfinished.isEmpty() ? underWay.take() : underWay.poll(1, TimeUnit.MILLISECONDS);
        if (chunk != null) {
          while (chunk.dueNanos() - System.nanoTime() > 0) {
            LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
          }
          chunk.direction().due.add(chunk.bytes());
          unfinished.add(chunk.direction());
        }
        unfinished.removeIf(Direction::writeDue);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** One direction of one connection. */
  private final class Direction {
    private final SelectionKey source;
    private final SocketChannel sink;

    /** Belongs to the thread that writes. */
    private final Queue<ByteBuffer> due = new ArrayDeque<>();

    private int heldBytes;

    Direction(SelectionKey source, SocketChannel sink) {
      this.source = source;
      this.sink = sink;
    }

    /** Counts bytes that were read, or with a negative number, that were written. */
    synchronized void hold(int bytes) {
      boolean wasFull = heldBytes >= MAX_HELD_BYTES;
      heldBytes += bytes;
      if (wasFull != (heldBytes >= MAX_HELD_BYTES)) {
        try {
          source.interestOps(wasFull ? SelectionKey.OP_READ : 0);
          selector.wakeup();
        } catch (CancelledKeyException ended) {
          // There is nothing more to read.
        }
      }
    }

    /** Returns false if the receiver's socket is full. */
    boolean writeDue() {
      try {
        for (ByteBuffer bytes = due.peek(); bytes != null; bytes = due.peek()) {
          if (bytes.capacity() == 0) {
            return end();
          }
          hold(-sink.write(bytes));
          if (bytes.hasRemaining()) {
            return false;
          }
          due.remove();
        }
        return true;
      } catch (IOException gone) {
        return end();
      }
    }

    private boolean end() {
      due.clear();
      close(source.channel());
      close(sink);
      selector.wakeup(); // which completes the closing
      return true;
    }
  }

  private static void close(Channel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Has all proxies and connections close, and does not wait for that. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
