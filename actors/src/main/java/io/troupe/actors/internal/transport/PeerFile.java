package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.persistence.DurableFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.AddressFromURIString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the direct ports of the other nodes, by their addresses, so that this node can greet
 * them without Artery after a restart. The file is only a hint: without it, nodes meet through
 * Artery. Thread-safe.
 */
public final class PeerFile {
  private static final Logger LOG = LoggerFactory.getLogger(PeerFile.class);
  private static final int FORMAT = 1;

  private final Path file;
  private final Executor writer;
  private final Map<String, DirectAccess> ofLastRun;
  private final AtomicReference<@Nullable Map<String, DirectAccess>> unwritten =
      new AtomicReference<>();
  private boolean isClosed;

  /**
   * Reads the file.
   *
   * @param writer may block
   */
  public PeerFile(Path file, Executor writer) {
    this.file = file;
    this.writer = writer;
    this.ofLastRun = read(file);
  }

  /** Returns the addresses in a file, which may be missing. */
  public static Set<String> addressesIn(Path file) {
    return read(file).keySet();
  }

  private static Map<String, DirectAccess> read(Path file) {
    try {
      return Files.exists(file) ? decode(DurableFile.readAll(file)) : Map.of();
    } catch (IOException | IllegalArgumentException unusable) {
      LOG.warn("{} is ignored, and will be replaced: {}", file, unusable.toString());
      return Map.of();
    }
  }

  static Map<String, DirectAccess> decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    int format = in.readInt();
    if (format != FORMAT) {
      throw new IOException("its format is " + format);
    }
    Map<String, DirectAccess> ports = new TreeMap<>();
    while (in.available() > 0) {
      String address = in.readUTF();
      if (!AddressFromURIString.unapply(address).exists(it -> it.hasGlobalScope())) {
        throw new IOException(address + " is not the address of a node");
      }
      ports.put(address, new DirectAccess(in.readUnsignedShort(), in.readLong()));
    }
    return ports;
  }

  static byte[] encode(Map<String, DirectAccess> ports) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(FORMAT);
    for (Map.Entry<String, DirectAccess> port : new TreeMap<>(ports).entrySet()) {
      out.writeUTF(port.getKey());
      out.writeShort(port.getValue().port());
      out.writeLong(port.getValue().token());
    }
    return bytes.toByteArray();
  }

  Map<String, DirectAccess> ofLastRun() {
    return ofLastRun;
  }

  /** Replaces the file's content, in the background. */
  void store(Map<String, DirectAccess> ports) {
    if (unwritten.getAndSet(ports) == null) {
      writer.execute(this::write);
    }
  }

  private synchronized void write() {
    Map<String, DirectAccess> ports = unwritten.getAndSet(null);
    if (ports != null && !isClosed) {
      try {
        byte[] bytes = encode(ports);
        DurableFile.write(file, out -> out.write(bytes));
      } catch (IOException failed) {
        LOG.warn("{} cannot be written: {}", file, failed.toString());
      }
    }
  }

  /** Returns when no write is under way, and none will begin. */
  public synchronized void close() {
    isClosed = true;
  }
}
