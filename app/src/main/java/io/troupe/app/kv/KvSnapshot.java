package io.troupe.app.kv;

import io.troupe.app.kv.KvReply.Digest;
import io.troupe.protocols.Bytes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/**
 * The whole store, as it is written to a snapshot. Equal states are written as equal bytes.
 *
 * @param digest of the same state: shows whether the entries are complete and unaltered
 * @param entries sorted by key
 */
record KvSnapshot(Digest digest, List<Item> entries) {
  /** A key with its value. */
  record Item(Key key, Bytes value, long version) {}

  /** Reads a snapshot of any release. */
  static KvSnapshot read(InputStream snapshot) throws IOException {
    InputStream in = new BufferedInputStream(snapshot);
    in.mark(1);
    int first = in.read();
    in.reset();
    return first == KvFormat1.SNAPSHOT
        ? KvFormat1.snapshot(in)
        : KvCodec.CBOR.readValue(in, KvSnapshot.class);
  }

  static KvSnapshot of(Digest digest, Map<Key, Entry> entries) {
    return new KvSnapshot(
        digest,
        entries.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(entry ->
                new Item(entry.getKey(), entry.getValue().value(), entry.getValue().version()))
            .toList());
  }
}
