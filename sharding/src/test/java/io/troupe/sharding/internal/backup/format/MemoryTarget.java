package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.spi.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A target in memory, which counts the objects that are read or listed. */
public class MemoryTarget implements BackupTarget {
  private final NavigableMap<String, byte[]> objects = new TreeMap<>();
  long reads;
  long listed;

  @Override
  public boolean create(String name, byte[] content, int length) {
    return objects.putIfAbsent(name, Arrays.copyOf(content, length)) == null;
  }

  @Override
  public Optional<InputStream> read(String name) {
    reads++;
    return Optional.ofNullable(objects.get(name)).map(ByteArrayInputStream::new);
  }

  @Override
  public List<Entry> list(String prefix) {
    List<Entry> found =
        objects.subMap(prefix, prefix + "~").entrySet().stream()
            .map(it -> new Entry(it.getKey(), it.getValue().length, Instant.EPOCH))
            .toList();
    listed += found.size();
    return found;
  }

  @Override
  public void delete(String name) {
    objects.remove(name);
  }
}
