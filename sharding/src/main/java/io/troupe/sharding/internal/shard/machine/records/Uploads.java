package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.OpenUploads;
import io.troupe.sharding.internal.proto.store.Part;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import troupe.shaded.protobuf.ByteString;

/**
 * Commands that are too large for one message and come in pieces. Those that were given up by their
 * senders make room for new ones: at most {@value #MAX_OPEN} are kept.
 */
public final class Uploads {
  public static final int MAX_OPEN = 64;

  private final ShardKeys keys;
  private final Overlay overlay;
  private long recentBytes;

  public Uploads(ShardKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
  }

  /** Keeps a piece; returns false if those before it were given up. */
  public boolean put(Part part) {
    OpenUploads open = open();
    if (!open.getUploadsList().contains(part.getUpload())) {
      if (part.getNumber() > 0) {
        return false;
      }
      List<ByteString> uploads = new ArrayList<>(open.getUploadsList());
      uploads.add(part.getUpload());
      while (uploads.size() > MAX_OPEN) {
        deleteParts(uploads.remove(0));
      }
      put(uploads);
    }
    byte[] key = keys.part(part.getUpload().toByteArray(), part.getNumber());
    if (overlay.get(key).isEmpty()) {
      long before = overlay.bytes();
      overlay.add(key, part.getBytes().toByteArray());
      recentBytes += overlay.bytes() - before;
    } else {
      overlay.put(key, part.getBytes().toByteArray());
    }
    return true;
  }

  /**
   * Returns the memory of the pieces that have come since the last write, and since the last upload
   * has ended. If their upload ends before the next write, they never reach the database.
   */
  public long recentBytes() {
    return recentBytes;
  }

  /** The overlay is written. */
  public void afterWrite() {
    recentBytes = 0;
  }

  /** Returns the whole command and forgets its pieces; empty if one is missing. */
  public Optional<Command> finish(Part last) {
    NavigableMap<byte[], ByteBuffer> parts =
        overlay.startingWith(keys.parts(last.getUpload().toByteArray()));
    List<ByteString> uploads = new ArrayList<>(open().getUploadsList());
    uploads.remove(last.getUpload());
    put(uploads);
    delete(parts);
    if (parts.size() != last.getNumber() + 1) {
      return Optional.empty();
    }
    ByteBuffer whole =
        ByteBuffer.allocate(parts.values().stream().mapToInt(ByteBuffer::remaining).sum());
    parts.values().forEach(whole::put);
    return Optional.of(Overlay.parseSharing(whole.array(), Command.parser()));
  }

  /** Gives up all that are not complete. */
  public void dropAll() {
    List<ByteString> open = open().getUploadsList();
    if (!open.isEmpty()) {
      open.forEach(this::deleteParts);
      put(List.of());
    }
  }

  private OpenUploads open() {
    return overlay
        .get(keys.uploads(), OpenUploads.parser())
        .orElse(OpenUploads.getDefaultInstance());
  }

  private void put(List<ByteString> uploads) {
    overlay.put(keys.uploads(), OpenUploads.newBuilder().addAllUploads(uploads).build());
  }

  private void deleteParts(ByteString upload) {
    delete(overlay.startingWith(keys.parts(upload.toByteArray())));
  }

  private void delete(NavigableMap<byte[], ByteBuffer> parts) {
    parts.forEach((key, value) -> overlay.remove(key, value.remaining()));
    recentBytes = 0;
  }
}
