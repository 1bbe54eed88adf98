package io.troupe.rocksdb.internal;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateEngine;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.apache.pekko.stream.javadsl.Source;

/** The engine that {@code troupe.sharding.state.engine = rocksdb} chooses. */
public final class RocksdbEngine implements StateEngine {
  @Override
  public String name() {
    return StateOptions.ROCKSDB;
  }

  @Override
  public void create(Path files, StateOptions options, Source entries) throws IOException {
    NativeLibrary.load(files);
    try (Handle handle = Handle.open(files, options, Handle.Mode.CREATE)) {
      Writes writes = new Writes(handle);
      writes.putAll(entries);
      writes.flush();
    }
  }

  @Override
  public StateDatabase open(Path files, StateOptions options, Runnable onClose) throws IOException {
    NativeLibrary.load(files);
    Ingestion.deleteLeftovers(files);
    return new RocksdbStateDatabase(Handle.open(files, options, Handle.Mode.WRITE), onClose);
  }

  @Override
  public boolean read(Path files, byte[] prefix, BiConsumer<byte[], byte[]> consumer)
      throws IOException {
    NativeLibrary.load(files);
    return PrefixReader.read(files, prefix, consumer);
  }
}
