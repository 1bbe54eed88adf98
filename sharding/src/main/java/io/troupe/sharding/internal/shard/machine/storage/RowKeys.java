package io.troupe.sharding.internal.shard.machine.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.SendKey;
import java.nio.ByteBuffer;
import troupe.shaded.protobuf.ByteString;

/** The keys of a shard's receipts, sends and timers, in the manner of {@link ShardKeys}. */
public record RowKeys(ShardKeys shard) {
  private static final byte GIVEN = 1;
  private static final byte AUTOMATIC = 2;
  private static final byte SEND = 3;
  private static final byte TIMER = 4;

  /** The numbers of {@code RowCounts}; there are none before the shard's first row. */
  public byte[] counts() {
    return shard.of('C', 0).array();
  }

  /** Returns the prefix of the keys of {@link #receipt}. */
  public byte[] allReceipts() {
    return shard.of('R', 0).array();
  }

  /** Returns the prefix of the keys of {@link #receipt}, for one persistence id. */
  public byte[] receipts(String persistenceId) {
    return shard.sized('R', persistenceId, 0).array();
  }

  /** A Receipt. The number of a send is unique, so the key does without the sender's name. */
  public byte[] receipt(String persistenceId, CommandKey key) {
    return switch (key.getKindCase()) {
      case GIVEN -> receipt(persistenceId, GIVEN, key.getGiven().getBytes(UTF_8));
      case AUTOMATIC -> receipt(persistenceId, AUTOMATIC, key.getAutomatic().toByteArray());
      case SEND ->
          shard
              .sized('R', persistenceId, 1 + Long.BYTES)
              .put(SEND)
              .putLong(key.getSend().getNumber())
              .array();
      case TIMER, KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "a key of kind " + key.getKindCase() + " has no receipt");
    };
  }

  private byte[] receipt(String persistenceId, byte kind, byte[] key) {
    return shard.sized('R', persistenceId, 1 + key.length).put(kind).put(key).array();
  }

  /** Returns the id and the key that a {@link #receipt} key stands for; a send's has no sender. */
  public static EntityKey entityKeyIn(byte[] receipt) {
    int kindAt =
        ShardKeys.PREFIX_BYTES
            + Integer.BYTES
            + ByteBuffer.wrap(receipt).getInt(ShardKeys.PREFIX_BYTES);
    ByteString rest = ByteString.copyFrom(receipt, kindAt + 1, receipt.length - kindAt - 1);
    CommandKey.Builder key = CommandKey.newBuilder();
    switch (receipt[kindAt]) {
      case GIVEN -> key.setGivenBytes(rest);
      case AUTOMATIC -> key.setAutomatic(rest);
      default -> key.setSend(SendKey.newBuilder().setNumber(ShardKeys.lastLong(receipt)));
    }
    return EntityKey.newBuilder()
        .setPersistenceId(ShardKeys.sizedTextIn(receipt))
        .setKey(key)
        .build();
  }

  /** Returns a key without the shard's number and the letter, as a value holds it. */
  public static ByteString shortened(byte[] key) {
    return ByteString.copyFrom(key, ShardKeys.PREFIX_BYTES, key.length - ShardKeys.PREFIX_BYTES);
  }

  /** Returns the {@link #receipt} key that was {@link #shortened}. */
  public byte[] receipt(ByteString shortened) {
    byte[] key = shard.of('R', shortened.size()).array();
    shortened.copyTo(key, ShardKeys.PREFIX_BYTES);
    return key;
  }

  /** Returns the prefix of the keys of {@link #batch}. */
  public byte[] allBatches() {
    return shard.of('X', 0).array();
  }

  /** A ReceiptBatch. */
  public byte[] batch(long second, long number) {
    return shard.of('X', 2 * Long.BYTES).putLong(second).putLong(number).array();
  }

  /** The Horizon of the sends from a shard. */
  public byte[] horizon(int senderShard) {
    return shard.of('H', Integer.BYTES).putInt(senderShard).array();
  }

  /** Returns the prefix of the keys of {@link #send} and {@link #timer}. */
  public byte[] allDeliveries() {
    return shard.of('W', 0).array();
  }

  /** Returns that prefix for one persistence id. Its sends come first, each pair's in order. */
  public byte[] deliveries(String persistenceId) {
    return shard.sized('W', persistenceId, 0).array();
  }

  /** Returns the key of a {@link #send} or a {@link #timer}. */
  public byte[] delivery(DeliveryId id) {
    return id.hasTimer()
        ? timer(id.getPersistenceId(), id.getTimer())
        : send(id.getPersistenceId(), id.getReceiver(), id.getNumber());
  }

  /** A Delivery. */
  public byte[] send(String sender, String receiver, long number) {
    byte[] to = receiver.getBytes(UTF_8);
    return shard
        .sized('W', sender, 1 + Integer.BYTES + to.length + Long.BYTES)
        .put(SEND)
        .putInt(to.length)
        .put(to)
        .putLong(number)
        .array();
  }

  /** A Delivery. */
  public byte[] timer(String persistenceId, String name) {
    byte[] bytes = name.getBytes(UTF_8);
    return shard.sized('W', persistenceId, 1 + bytes.length).put(TIMER).put(bytes).array();
  }

  /** The numbers of the sends before and after a send in its pair; 0 where there is none. */
  public byte[] neighbours(long send) {
    return shard.of('N', Long.BYTES).putLong(send).array();
  }

  /** Returns the prefix of the keys of {@link #pair}. */
  public byte[] allPairs() {
    return shard.of('P', 0).array();
  }

  /** The number of the last send that waits in a pair. */
  public byte[] pair(String sender, String receiver) {
    byte[] to = receiver.getBytes(UTF_8);
    return shard.sized('P', sender, to.length).put(to).array();
  }

  /** The PausedCalls; there are none before the first pause. */
  public byte[] pausedCalls() {
    return shard.of('Q', 1).put((byte) 0).array();
  }

  /** A CallsOfKind, while that kind has calls. The empty name gives the prefix of these keys. */
  public byte[] callsOf(String kind) {
    byte[] name = kind.getBytes(UTF_8);
    return shard.of('Q', 1 + name.length).put((byte) 1).put(name).array();
  }

  /**
   * Returns the prefix of the keys of one {@code TimeIndex}, by its number in DueOrder. The time
   * (8) and the number (8) of a delivery follow, and the value is its Delivery.
   */
  public byte[] timeIndex(int which) {
    return shard.of('D', 1).put((byte) which).array();
  }
}
