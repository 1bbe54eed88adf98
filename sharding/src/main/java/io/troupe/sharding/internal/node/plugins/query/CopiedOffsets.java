package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Envelopes;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.copy.CopiedTag;
import io.troupe.sharding.internal.proto.copy.OtherOffset;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * The notes that the store keeps of copies from and to other journals. With them, a query by tag
 * goes on from an offset that a projection has stored for such a journal.
 */
public final class CopiedOffsets {
  /** The persistence id of the durable state that holds a {@link CopiedJournals}. */
  public static final String ID = OwnStates.COPIES;

  /** Other journals count events, and stay below this. Offsets of this store follow the clock. */
  public static final long LEAST_OWN_OFFSET = 1L << 40;

  private CopiedOffsets() {}

  /** Returns the record; the default instance if there is none. */
  public static CompletionStage<StateRecord> read(Shards shards) {
    return shards
        .of(ID)
        .read(Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(ID)).build())
        .thenApply(page ->
            ShardQueries.last(page)
                .map(StateStorage::parse)
                .orElse(StateRecord.getDefaultInstance()));
  }

  public static CopiedJournals journalsIn(StateRecord record) {
    try {
      return CopiedJournals.parseFrom(record.getState().getPayload());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("the state of " + ID + " is not readable", e);
    }
  }

  public static Offset decode(OtherOffset offset) {
    return switch (offset.getKindCase()) {
      case SEQUENCE -> Offset.sequence(offset.getSequence());
      case TIME_BASED_UUID -> Offset.timeBasedUUID(UUID.fromString(offset.getTimeBasedUuid()));
      case KIND_NOT_SET -> Offset.noOffset();
    };
  }

  /** An offset of an unknown class becomes the beginning. */
  public static OtherOffset encode(Offset offset) {
    OtherOffset.Builder encoded = OtherOffset.newBuilder();
    switch (offset) {
      case Sequence sequence -> encoded.setSequence(sequence.value());
      case TimeBasedUUID uuid -> encoded.setTimeBasedUuid(uuid.value().toString());
      default -> {}
    }
    return encoded.build();
  }

  public static boolean mayBeOfOtherJournal(Offset offset) {
    return offset instanceof TimeBasedUUID
        || (offset instanceof Sequence sequence
            && sequence.value() > 0
            && sequence.value() < LEAST_OWN_OFFSET);
  }

  /**
   * Returns the offset of this store that stands for an offset of a copied journal.
   *
   * @throws IllegalArgumentException if events after that offset were copied
   */
  public static long translate(CopiedJournals journals, String tag, Offset offset) {
    List<CopiedTag> copied =
        journals.getJournalsMap().values().stream()
            .map(journal -> journal.getTagsOrDefault(tag, CopiedTag.getDefaultInstance()))
            .filter(end -> end.getHere() >= LEAST_OWN_OFFSET)
            .filter(end -> end.getThere().getKindCase() == encode(offset).getKindCase())
            .sorted((one, other) -> compare(decode(other.getThere()), decode(one.getThere())))
            .toList();
    if (copied.isEmpty()) {
      return Envelopes.number(offset);
    }
    return copied.stream()
        .filter(end -> compare(offset, decode(end.getThere())) >= 0)
        .findFirst()
        .orElseThrow(() ->
            Names.refused(
                "tag",
                tag,
                ("was copied up to offset %s of another journal, but this reader has only"
                        + " reached %s there: let it catch up on that journal, or store that"
                        + " offset to skip the events between, or clear its offset to read all")
                    .formatted(decode(copied.get(0).getThere()), offset)))
        .getHere();
  }

  private static int compare(Offset one, Offset other) {
    return one instanceof TimeBasedUUID uuid
        ? uuid.compare((TimeBasedUUID) other)
        : Long.compare(Envelopes.number(one), Envelopes.number(other));
  }
}
