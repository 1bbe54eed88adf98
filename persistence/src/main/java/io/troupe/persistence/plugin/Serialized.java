package io.troupe.persistence.plugin;

import org.apache.pekko.annotation.InternalApi;

/** An object as a Pekko serializer has written it. The bytes are shared, not copied. */
@InternalApi
@SuppressWarnings("ArrayRecordComponent") // copying each event would cost what the record saves
public record Serialized(int serializerId, String manifest, byte[] bytes) {
  /** Stands for an object that is not there. */
  public static final Serialized NONE = new Serialized(0, "", new byte[0]);

  public boolean isNone() {
    return equals(NONE);
  }
}
