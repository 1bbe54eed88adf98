package io.troupe.sharding.internal.shard.machine.views;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.views.DropView;
import io.troupe.sharding.internal.proto.views.KeepViews;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadEntities;
import io.troupe.sharding.internal.proto.views.ReadOutdated;
import io.troupe.sharding.internal.proto.views.ReadView;
import io.troupe.sharding.internal.proto.views.RebuildRows;
import io.troupe.sharding.internal.proto.views.RowsOfEntity;
import io.troupe.sharding.internal.proto.views.RowsOfView;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.KeysOfView;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import troupe.shaded.protobuf.ByteString;

/**
 * Carries out the commands and answers the queries of {@code views.proto}. The shard itself keeps
 * the rule of views: each change of an entity either brings its rows, or marks it as outdated, and
 * a view with such a mark is not read. So it does not matter who writes, or which views a leader
 * knows. It also notes which function has made the rows, so that a leader can have them made again.
 */
public final class ShardViews {

  /** The number of entities that one command marks for each view. */
  private static final int MARKS_IN_STEP = 1_000;

  /** Views that are no longer declared count too, until they are dropped. */
  private static final int MAX_KEPT = 2 * ViewLimits.MAX_VIEWS;

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Digest digest;
  private final Streams streams;
  private final EntityList entities;
  private final LeftOutDecisions decisions;
  private final List<StoredView> views = new ArrayList<>();
  private final Overlay.Entry stored;
  private int lastNumber;
  private long lastMark;
  private boolean hasNewWork;

  public ShardViews(
      ShardKeys keys, Overlay overlay, Digest digest, Streams streams, LeftOutDecisions decisions) {
    this.decisions = decisions;
    this.keys = keys;
    this.overlay = overlay;
    this.digest = digest;
    this.streams = streams;
    this.entities = new EntityList(keys, overlay, streams);
    this.stored =
        new Overlay.Entry(KeysOfView.keptViews(keys)) {
          @Override
          protected byte[] value() {
            return kept().toByteArray();
          }

          @Override
          protected int valueBytes() {
            return 64 * views.size();
          }
        };
  }

  /** Takes the views that are stored. */
  public void read() {
    KeptViews kept =
        overlay.get(stored.key(), KeptViews.parser()).orElse(KeptViews.getDefaultInstance());
    decisions.read();
    views.clear();
    kept.getViewsList()
        .forEach(view -> views.add(new StoredView(view, keys, overlay, digest, streams)));
    lastNumber = kept.getLastNumber();
    lastMark = kept.getLastMark();
    hasNewWork = !views.isEmpty();
  }

  private KeptViews kept() {
    KeptViews.Builder kept = KeptViews.newBuilder().setLastNumber(lastNumber).setLastMark(lastMark);
    views.forEach(view -> kept.addViews(view.record.build()));
    return kept.build();
  }

  /** Returns whether the leader may have got work after the last call. */
  public boolean takeHasNewWork() {
    boolean had = hasNewWork;
    hasNewWork = false;
    return had;
  }

  /** Changes each view of an id's type that is not dropped. */
  private void change(String id, Consumer<StoredView> change) {
    for (StoredView view : views) {
      if (!view.record.getIsDropped() && isOfType(id, view)) {
        change(view, change);
      }
    }
  }

  /**
   * The leader reports entities that fail or are left out, so it must hear of each change in them.
   */
  private void change(StoredView view, Consumer<StoredView> change) {
    long leftOut = view.record.getLeftOut();
    boolean hasFailed = !view.record.getFailure().isEmpty();
    change.accept(view);
    overlay.put(stored);
    hasNewWork |=
        view.record.getLeftOut() != leftOut || (hasFailed && view.record.getFailure().isEmpty());
  }

  private static boolean isOfType(String id, StoredView view) {
    String type = view.record.getType();
    return id.length() > type.length() + 1
        && id.charAt(type.length()) == '|'
        && id.startsWith(type);
  }

  /** Returns whether the type of an id has a view. */
  public boolean includesTypeOf(String id) {
    return views.stream().anyMatch(view -> !view.record.getIsDropped() && isOfType(id, view));
  }

  /** An entity's events or state were written, with the rows of some views. */
  public void written(String id, List<RowsOfView> rows) {
    change(
        id,
        view ->
            rowsFor(view, rows)
                .ifPresentOrElse(own -> replace(view, id, own), () -> mark(view, id)));
  }

  private static Optional<RowsOfView> rowsFor(StoredView view, List<RowsOfView> rows) {
    for (RowsOfView each : rows) {
      if (each.getView().equals(view.record.getName())) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /**
   * Events were deleted, or snapshots saved or deleted. Even a change that keeps the state may
   * mislead a recovery that is under way.
   */
  public void historyChanged(String id, boolean keepsState) {
    change(
        id,
        view -> {
          if (keepsState && view.isStale(EntityList.idIn(id))) {
            view.markStale(EntityList.idIn(id), ++lastMark);
          } else if (!keepsState || view.markOf(id) > 0) {
            mark(view, id);
          }
        });
  }

  private void mark(StoredView view, String id) {
    mark(view, EntityList.idIn(id));
    hasNewWork = true;
  }

  private void mark(StoredView view, byte[] entityId) {
    view.mark(entityId, ++lastMark);
    if (!decisions.isEmpty()) {
      String id = view.record.getType() + "|" + new String(entityId, StandardCharsets.UTF_8);
      if (decisions.has(id, view.record.getName())) {
        view.leaveOut(id);
      }
    }
  }

  private void replace(StoredView view, String id, RowsOfView rows) {
    view.replace(id, rows.getRowsList());
    if (rows.getFunction() != view.record.getRowsFunction() && !view.record.getIsMixed()) {
      view.record.setIsMixed(true);
      hasNewWork = true;
    }
    decisions.end(id, view.record.getName());
  }

  /** Removes an id from all views, also from those that are being dropped. */
  public void erase(String id) {
    decisions.erase(id);
    for (StoredView view : views) {
      if (isOfType(id, view)) {
        change(view, it -> it.erase(id));
      }
    }
  }

  /** A restore loads entities without rows, so all entities must be marked again. */
  public void startOver() {
    for (StoredView view : views) {
      view.record.setNextId(ByteString.EMPTY).setMarked(view.record.getOutdated());
      overlay.put(stored);
      hasNewWork = true;
    }
  }

  public Reply keep(KeepViews keep) {
    long missing =
        keep.getViewsList().stream().filter(it -> find(keep.getType(), it).isEmpty()).count();
    if (views.size() + missing > MAX_KEPT) {
      return Replies.refused(
          Refused.Reason.NOT_NEXT, "the shard keeps " + views.size() + " views already");
    }
    for (int at = 0; at < keep.getViewsCount(); at++) {
      String name = keep.getViews(at);
      boolean hasFunction = at < keep.getFunctionsCount();
      long function = hasFunction ? keep.getFunctions(at) : 0;
      StoredView view = find(keep.getType(), name).orElseGet(() -> add(keep, name, function));
      if (hasFunction) {
        view.record.setLeaderFunction(function);
      }
      if (keep.getLeavesOutLongIds()) {
        view.record.setLeavesOutLongIds(true);
      }
      if (view.record.hasNextId()) {
        markSome(view);
      } else if (keep.getChecksIds() && !view.record.getIsChecked()) {
        checkSome(view);
      } else if (keep.getMarksStale()) {
        markSomeStale(view);
      }
      view.record.clearIsWithdrawn();
      overlay.put(stored);
    }
    for (String name : keep.getWithdrawnList()) {
      find(keep.getType(), name).ifPresent(view -> view.record.setIsWithdrawn(true));
      overlay.put(stored);
    }
    hasNewWork = true;
    return Replies.DONE;
  }

  private StoredView add(KeepViews keep, String name, long function) {
    KeptView.Builder record =
        KeptView.newBuilder()
            .setNumber(++lastNumber)
            .setType(keep.getType())
            .setName(name)
            .setRowsFunction(function)
            .setIsChecked(keep.getChecksIds());
    StoredView view =
        new StoredView(record.setNextId(ByteString.EMPTY).build(), keys, overlay, digest, streams);
    views.add(view);
    return view;
  }

  private void markSome(StoredView view) {
    Listing.Builder next =
        entities.read(view.record.getType(), view.record.getNextId(), overlay.limit(MARKS_IN_STEP));
    for (KeyedValue entity : next.getRowsList()) {
      mark(view, entity.getKey().toByteArray());
    }
    if (next.hasCompleteTo()) {
      view.record.setNextId(ViewKeys.after(next.getCompleteTo()));
    } else {
      view.record.clearNextId();
    }
  }

  private void markSomeStale(StoredView view) {
    KeptView.Builder record = view.record;
    if (ViewRecords.hasOtherFunction(record)) {
      record.setRowsFunction(record.getLeaderFunction()).clearIsMixed();
      record.setStaleFrom(ByteString.EMPTY);
    } else if (!record.hasStaleFrom()) {
      return;
    }
    Listing.Builder next =
        entities.read(record.getType(), record.getStaleFrom(), overlay.limit(MARKS_IN_STEP));
    for (KeyedValue entity : next.getRowsList()) {
      view.markStale(entity.getKey().toByteArray(), ++lastMark);
    }
    if (next.hasCompleteTo()) {
      record.setStaleFrom(ViewKeys.after(next.getCompleteTo()));
    } else {
      record.clearStaleFrom();
    }
  }

  /**
   * Finds the next of the ids to which a build below level 5 has given no rows. They count as left
   * out until their rows are made, so that an open view stays open.
   */
  private void checkSome(StoredView view) {
    Listing.Builder next =
        entities.read(
            view.record.getType(), view.record.getCheckedTo(), overlay.limit(MARKS_IN_STEP));
    int room = RowLimits.MAX_NAME_BYTES - view.record.getTypeBytes().size() - 1;
    for (KeyedValue entity : next.getRowsList()) {
      ByteString id = entity.getKey();
      String persistenceId = view.record.getType() + "|" + id.toStringUtf8();
      boolean wasSkipped = id.size() > room || id.toStringUtf8().contains("|");
      if (wasSkipped && view.markOf(persistenceId) == 0 && !view.hasRows(persistenceId)) {
        view.mark(id.toByteArray(), ++lastMark);
        view.leaveOut(persistenceId);
      }
    }
    if (next.hasCompleteTo()) {
      view.record.setCheckedTo(ViewKeys.after(next.getCompleteTo()));
    } else {
      view.record.clearCheckedTo().setIsChecked(true);
    }
  }

  public Reply rebuild(RebuildRows rebuild) {
    for (RowsOfEntity entity : rebuild.getEntitiesList()) {
      String id = entity.getPersistenceId();
      change(
          id,
          view -> {
            long mark = view.markOf(id);
            if (mark > 0 && mark <= rebuild.getLastMark()) {
              rowsFor(view, entity.getViewsList())
                  .ifPresent(rows -> rebuild(view, id, rows, rebuild));
            }
          });
    }
    return Replies.DONE;
  }

  private void rebuild(StoredView view, String id, RowsOfView rows, RebuildRows command) {
    if (!entities.exists(id)) {
      view.replace(id, List.of());
    } else if (rows.getIsLeftOut()) {
      view.leaveOut(id);
    } else if (rows.getFailure().isEmpty()) {
      replace(view, id, rows);
    } else if (command.getNamesLongIds() || id.length() <= RowLimits.MAX_NAME_BYTES) {
      view.noteFailure(id, rows.getFailure());
    }
    if (command.getKeepsLeftOut()
        && view.isLeftOut(EntityList.idIn(id))
        && ByteString.copyFromUtf8(id).size() <= RowLimits.MAX_NAME_BYTES) {
      decisions.add(id, view.record.getName());
    }
  }

  public Reply drop(DropView drop) {
    find(drop.getNumber())
        .ifPresent(view -> {
          view.drop();
          if (view.removeSome()) {
            views.remove(view);
          }
          overlay.put(stored);
          // The drop may be a former leader's, and the present leader may need the view.
          hasNewWork = true;
        });
    return Replies.DONE;
  }

  private Optional<StoredView> find(int number) {
    return views.stream().filter(view -> view.record.getNumber() == number).findAny();
  }

  private Optional<StoredView> find(String type, String name) {
    return ofAllTypes(name).filter(view -> view.record.getType().equals(type)).findAny();
  }

  private Stream<StoredView> ofAllTypes(String name) {
    return views.stream()
        .filter(view -> !view.record.getIsDropped() && view.record.getName().equals(name));
  }

  /** Returns the answer to a query about views; empty for any other query. Writes nothing. */
  public Optional<Reply> answer(Query query) {
    Reply.Builder reply =
        switch (query.getBodyCase()) {
          case KEPT_VIEWS -> Reply.newBuilder().setKeptViews(kept());
          case VIEW -> Reply.newBuilder().setListing(read(query.getView()));
          case ENTITIES -> Reply.newBuilder().setListing(read(query.getEntities()));
          case OUTDATED -> Reply.newBuilder().setListing(read(query.getOutdated()));
          default -> null;
        };
    return reply == null ? Optional.empty() : Optional.of(reply.build());
  }

  private Listing.Builder read(ReadView query) {
    Listing.Builder listing =
        find(query.getType(), query.getView())
            .filter(StoredView::isReady)
            .map(view -> view.read(query))
            .orElseGet(() -> Listing.newBuilder().setIsNotReady(!hasNothingToBuild(query)));
    if (query.getWantsOtherTypes()) {
      ofAllTypes(query.getView())
          .filter(view -> !view.record.getIsWithdrawn())
          .map(view -> view.record.getType())
          .filter(type -> !type.equals(query.getType()))
          .forEach(listing::addOtherTypes);
    }
    return listing;
  }

  /**
   * A type without entities has no rows, whether the leader knows the type or not. But a shard that
   * has never heard of the view cannot name its other types.
   */
  private boolean hasNothingToBuild(ReadView query) {
    Listing.Builder first = entities.read(query.getType(), ByteString.EMPTY, 1);
    return first.getRowsCount() == 0
        && !first.hasCompleteTo()
        && ofAllTypes(query.getView()).findAny().isPresent();
  }

  private Listing.Builder read(ReadEntities query) {
    if (query.getOnlyTypes()) {
      return entities.types();
    } else if (query.getOfAnyType()) {
      return entities.queryAnyType(query.getFrom(), query.getLimit());
    }
    return query.getOnlyMended()
        ? entities.readMended(query.getType(), query.getFrom(), query.getLimit())
        : entities.query(query.getType(), query.getFrom(), query.getLimit());
  }

  private Listing.Builder read(ReadOutdated query) {
    return find(query.getNumber())
        .map(view -> view.outdated(query.getFrom(), query.getLimit()))
        .orElseGet(Listing::newBuilder)
        .setLastMark(lastMark);
  }
}
