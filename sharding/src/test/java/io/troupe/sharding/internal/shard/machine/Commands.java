package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Checkpoint;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.ClaimType;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.DigestReport;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.IndexStates;
import io.troupe.sharding.internal.proto.store.Part;
import io.troupe.sharding.internal.proto.store.PassOffset;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import troupe.shaded.protobuf.ByteString;

/** Commands as the plugins send them. */
public final class Commands {
  private static final long CLOCK = 1_800_000_000_000_000L;

  private Commands() {}

  public static Command claim(String id, long claim, long run) {
    return Command.newBuilder()
        .setClaim(Claim.newBuilder().setPersistenceId(id).setClaim(claim).setRun(run))
        .build();
  }

  /**
   * Whoever writes.
   *
   * @param run the ActorSystem in which it runs
   */
  public record Writer(String name, long run) {
    /** Events from one number to another, as written by an actor that knows all before them. */
    public Command append(String id, long from, long to, String... tags) {
      return appendAfter(from - 1, id, from, to, tags);
    }

    /** The same, but those behind {@code after} were rejected. */
    public Command appendAfter(long after, String id, long from, long to, String... tags) {
      Append.Builder append =
          Append.newBuilder()
              .setPersistenceId(id)
              .setWriter(name)
              .setRun(run)
              .setAfter(after)
              .setClock(CLOCK);
      LongStream.rangeClosed(from, to)
          .forEach(number ->
              append.addEvents(
                  Event.newBuilder()
                      .setSequenceNr(number)
                      .addAllTags(List.of(tags))
                      .setEvent(object(name + "-" + number))));
      return Command.newBuilder().setAppend(append).build();
    }

    public Command delete(String id, long to) {
      DeleteEvents delete =
          DeleteEvents.newBuilder().setPersistenceId(id).setTo(to).setRun(run).build();
      return Command.newBuilder().setDeleteEvents(delete).build();
    }
  }

  /** A command as a run sends it that waits for nothing older than {@code oldest}. */
  public static Command request(long run, long number, long oldest, Command command) {
    Request.Builder request =
        Request.newBuilder().setRun(run).setNumber(number).setOldest(oldest).setCommand(command);
    return Command.newBuilder().setRequest(request).build();
  }

  public static Command checkpoint(String... nodes) {
    return Command.newBuilder()
        .setCheckpoint(Checkpoint.newBuilder().addAllNodes(List.of(nodes)))
        .build();
  }

  public static Command report(String node, long index, long digest) {
    return Command.newBuilder()
        .setDigestReport(DigestReport.newBuilder().setNode(node).setIndex(index).setDigest(digest))
        .build();
  }

  public static Command claimType(String type, long run, long term) {
    return Command.newBuilder()
        .setClaimType(ClaimType.newBuilder().setType(type).setRun(run).setTerm(term))
        .build();
  }

  public static Command deleteEvents(String id, long to) {
    return Command.newBuilder()
        .setDeleteEvents(DeleteEvents.newBuilder().setPersistenceId(id).setTo(to))
        .build();
  }

  public static Command saveSnapshot(String id, long sequenceNr, long timestamp, String state) {
    return Command.newBuilder()
        .setSaveSnapshot(
            SaveSnapshot.newBuilder()
                .setPersistenceId(id)
                .setSnapshot(
                    Snapshot.newBuilder()
                        .setSequenceNr(sequenceNr)
                        .setTimestamp(timestamp)
                        .setState(object(state))))
        .build();
  }

  /** Those up to a sequence number. */
  public static Command deleteSnapshots(String id, long to) {
    return Command.newBuilder()
        .setDeleteSnapshots(
            DeleteSnapshots.newBuilder()
                .setPersistenceId(id)
                .setCriteria(
                    Criteria.newBuilder().setMaxSequenceNr(to).setMaxTimestamp(Long.MAX_VALUE)))
        .build();
  }

  public static Command putState(String id, long revision, long change, String state) {
    return Command.newBuilder()
        .setChangeState(changeState(id, revision, change).setState(object(state)))
        .build();
  }

  public static Command deleteState(String id, long revision, long change) {
    return Command.newBuilder().setChangeState(changeState(id, revision, change)).build();
  }

  private static ChangeState.Builder changeState(String id, long revision, long change) {
    return ChangeState.newBuilder().setPersistenceId(id).setRevision(revision).setChange(change);
  }

  public static Command indexStates() {
    return Command.newBuilder().setIndexStates(IndexStates.getDefaultInstance()).build();
  }

  public static Command tagged(Command changeOfState, String tag) {
    Command.Builder tagged = changeOfState.toBuilder();
    tagged.getChangeStateBuilder().setTag(tag);
    return tagged.build();
  }

  public static Command remember(String type, boolean isForgotten, String... entityIds) {
    return Command.newBuilder()
        .setRemember(
            Remember.newBuilder()
                .setType(type)
                .addAllEntityIds(List.of(entityIds))
                .setForget(isForgotten))
        .build();
  }

  /** A hold is one at which an increment can begin. */
  public static Command cutStep(CutStep.Kind kind, long cut) {
    CutStep.Builder step = CutStep.newBuilder().setKind(kind).setCut(cut);
    if (kind == CutStep.Kind.HOLD) {
      step.setIsBase(true).setWaitMillis(50);
    }
    return Command.newBuilder().setCutStep(step).build();
  }

  public static Command erase(String id) {
    return Command.newBuilder()
        .setErase(Erase.newBuilder().setPersistenceId(id).setDeliveriesFirst(true))
        .build();
  }

  public static Command eraseBelowLevel6(String id) {
    return Command.newBuilder().setErase(Erase.newBuilder().setPersistenceId(id)).build();
  }

  public static Command eraseEntity(String type, String entityId) {
    return Command.newBuilder()
        .setEraseEntity(EraseEntity.newBuilder().setType(type).setEntityId(entityId))
        .build();
  }

  public static Command passOffset(long offset) {
    return Command.newBuilder().setPassOffset(PassOffset.newBuilder().setOffset(offset)).build();
  }

  /** A command in pieces of some bytes; of the same name, they are the same upload. */
  public static List<Command> inPieces(String upload, Command command, int bytes) {
    ByteString whole = command.toByteString();
    List<Command> pieces = new ArrayList<>();
    for (int from = 0; from < whole.size(); from += bytes) {
      int to = Math.min(whole.size(), from + bytes);
      pieces.add(
          Command.newBuilder()
              .setPart(
                  Part.newBuilder()
                      .setUpload(ByteString.copyFromUtf8(upload))
                      .setNumber(pieces.size())
                      .setLast(to == whole.size())
                      .setBytes(whole.substring(from, to)))
              .build());
    }
    return pieces;
  }

  public static Serialized object(String text) {
    return Serialized.newBuilder().setPayload(ByteString.copyFromUtf8(text)).build();
  }
}
