package io.troupe.sharding.internal.shard.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadView;
import io.troupe.sharding.internal.proto.views.ShardListing;
import io.troupe.sharding.internal.proto.views.ViewBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;

class ViewBatchBytesTest {

  @Test
  void the_bytes_are_the_same_as_ever() throws IOException {
    ViewBatch question =
        ViewBatch.newBuilder()
            .setSender("a")
            .setRun(1)
            .setNumber(2)
            .addShards(3)
            .addQueries(ReadView.newBuilder().setView("v").setLimit(4))
            .build();
    Listing.Builder rows =
        Listing.newBuilder().addRows(KeyedValue.newBuilder().setKey(ByteString.copyFromUtf8("k")));
    ViewBatch answer =
        ViewBatch.newBuilder()
            .setRun(1)
            .setNumber(2)
            .setIsAnswer(true)
            .addListings(ShardListing.newBuilder().setShard(3).setQuery(1).setListing(rows))
            .build();

    assertThat(
            List.of(
                "question " + HexFormat.of().formatHex(question.toByteArray()),
                "answer " + HexFormat.of().formatHex(answer.toByteArray())))
        .isEqualTo(Files.readAllLines(Path.of("src/test/resources/golden/view-batch-level-8.txt")));
  }
}
