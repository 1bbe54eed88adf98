package io.troupe.actors.internal.wire.gateway;

import static io.troupe.actors.internal.wire.format.Fields.natural;

import io.troupe.actors.internal.wire.HistoryNews;
import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.actors.internal.wire.format.Fields;
import io.troupe.actors.internal.wire.proto.GatewayProto;
import java.util.UUID;

/** Encodes and decodes the histories in an envelope. */
final class HistoryCodec {
  private HistoryCodec() {}

  static GatewayProto.HistoryNews encode(HistoryNews news) {
    GatewayProto.HistoryNews.Builder builder =
        GatewayProto.HistoryNews.newBuilder()
            .setEdition(news.edition())
            .setHeard(news.heard())
            .setCount(news.count())
            .setAfter(news.after())
            .setUpTo(news.upTo());
    news.histories().forEach(history -> builder.addHistories(encode(history)));
    return builder.build();
  }

  static GatewayProto.RunHistory encode(RunHistory history) {
    GatewayProto.RunHistory.Builder builder =
        GatewayProto.RunHistory.newBuilder()
            .setNode(history.node().value())
            .setDirectoryHigh(history.directory().getMostSignificantBits())
            .setDirectoryLow(history.directory().getLeastSignificantBits())
            .setIncarnation(history.incarnation())
            .setTakesPart(history.takesPart())
            .setSettled(history.settled());
    for (RunHistory.Run run : history.runs()) {
      builder.addRunsBuilder().setIncarnation(run.incarnation()).setCount(run.count());
    }
    return builder.build();
  }

  static HistoryNews decode(GatewayProto.HistoryNews news) {
    return new HistoryNews(
        natural("edition", news.getEdition()),
        natural("heard", news.getHeard()),
        natural("count", news.getCount()),
        natural("after", news.getAfter()),
        natural("up_to", news.getUpTo()),
        news.getHistoriesList().stream().map(HistoryCodec::decode).toList());
  }

  static RunHistory decode(GatewayProto.RunHistory history) {
    return new RunHistory(
        Fields.nodeId(history.getNode()),
        new UUID(history.getDirectoryHigh(), history.getDirectoryLow()),
        natural("incarnation", history.getIncarnation()),
        history.getTakesPart(),
        history.getRunsList().stream().map(HistoryCodec::decode).toList(),
        natural("settled", history.getSettled()));
  }

  private static RunHistory.Run decode(GatewayProto.CountedRun run) {
    return new RunHistory.Run(
        natural("incarnation", run.getIncarnation()), natural("count", run.getCount()));
  }
}
