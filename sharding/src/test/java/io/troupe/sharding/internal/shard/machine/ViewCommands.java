package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.views.DropView;
import io.troupe.sharding.internal.proto.views.KeepViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.RebuildRows;
import io.troupe.sharding.internal.proto.views.RowsOfEntity;
import io.troupe.sharding.internal.proto.views.RowsOfView;
import java.util.List;
import java.util.Map;

/** Makes the commands of views. */
public final class ViewCommands {

  private ViewCommands() {}

  public static Command keep(String type, String... views) {
    return Command.newBuilder()
        .setKeepViews(KeepViews.newBuilder().setType(type).addAllViews(List.of(views)))
        .build();
  }

  public static Command keepWith(long function, String type, String view) {
    Command.Builder keep = keep(type, view).toBuilder();
    keep.getKeepViewsBuilder().addFunctions(function);
    return keep.build();
  }

  public static Command markStale(long function, String type, String view) {
    Command.Builder mark = keepWith(function, type, view).toBuilder();
    mark.getKeepViewsBuilder().setMarksStale(true);
    return mark.build();
  }

  public static Command check(String type, String... views) {
    Command.Builder check = keep(type, views).toBuilder();
    check.getKeepViewsBuilder().setChecksIds(true);
    return check.build();
  }

  public static Command leaveOut(String id, String view) {
    return rebuild(
        Long.MAX_VALUE, id, RowsOfView.newBuilder().setView(view).setIsLeftOut(true).build());
  }

  public static Command withdraw(String type, String... views) {
    return Command.newBuilder()
        .setKeepViews(KeepViews.newBuilder().setType(type).addAllWithdrawn(List.of(views)))
        .build();
  }

  public static Command drop(int number) {
    return Command.newBuilder().setDropView(DropView.newBuilder().setNumber(number)).build();
  }

  public static Command rebuild(long lastMark, String id, RowsOfView rows) {
    RowsOfEntity.Builder entity = RowsOfEntity.newBuilder().setPersistenceId(id).addViews(rows);
    return Command.newBuilder()
        .setRebuildRows(RebuildRows.newBuilder().setLastMark(lastMark).addEntities(entity))
        .build();
  }

  public static RowsOfView rows(String view, Map<ViewKey, String> rows) {
    RowsOfView.Builder all = RowsOfView.newBuilder().setView(view);
    rows.forEach((key, value) ->
        all.addRows(
            KeyedValue.newBuilder()
                .setKey(ViewKeys.encode(key.parts()))
                .setValue(Commands.object(value))));
    return all.build();
  }
}
