package io.troupe.persistence.store;

import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.plugin.Serialized;
import java.util.Arrays;
import java.util.List;

/**
 * Reads a record of the embedded journal, with the right checksum. The first byte has the flags,
 * and its highest bit chooses a state instead of an event.
 */
public final class JournalRecordDecoder implements Decoder {
  private static final int STATE = 0x80;
  private static final int HEAD_BYTES = 6;

  @Override
  public List<byte[]> seeds() {
    Serialized object = new Serialized(20, "m", new byte[] {1, 2});
    return List.of(
        seed(
            0,
            new EventRecord(1, 0, 5, "writer", "v2", List.of("a", "b"), 7, object, object)
                .toBytes()),
        seed(STATE, new StateRecord(3, 5, "tag", object).toBytes("id")));
  }

  private static byte[] seed(int kind, byte[] value) {
    return Inputs.of(
        kind | CheckedValue.flags(value), Arrays.copyOfRange(value, HEAD_BYTES, value.length));
  }

  @Override
  public void decode(byte[] input) {
    boolean isState = (input[0] & STATE) != 0;
    byte[] key = isState ? Keys.state("id") : Keys.event(0, 1);
    byte[] value =
        CheckedValue.seal(key, CheckedValue.head(input[0] & (STATE - 1), 0), Inputs.rest(input));
    if (isState) {
      StateRecord.decode(key, value);
    } else {
      EventRecord.decode(key, value);
    }
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(JournalException.Damaged.class);
  }
}
