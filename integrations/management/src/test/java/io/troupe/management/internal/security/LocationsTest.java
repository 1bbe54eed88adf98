package io.troupe.management.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.management.spi.Problem;
import io.troupe.persistence.internal.settings.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocationsTest {
  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "DIR/backups,                       200",
    "DIR/backups/new/a b%.jsonl,        200",
    "file://DIR/backups/new,            200",
    "DIR/backups-2,                     403",
    "DIR/backups/../data,               403",
    "file://DIR/backups/%2E%2E/data,    403",
    "DIR/backups/link/new,              403",
    "DIR/backups/dangling,              403",
    "backups,                           400",
    "file://host/DIR/backups,           400",
    "s3://bucket/bank,                  200",
    "s3://bucket/bank/today,            200",
    "s3://bucket/bank-2,                403",
    "s3://bucket/bank/%2E%2E/other,     403",
    "s3://other/bank,                   403",
    "s3://bucket/bank?endpoint=other,   403",
    "s3://a b,                          400"
  })
  void only_what_lies_below_a_location_is_allowed(String wanted, int status) throws IOException {
    Path backups = Files.createDirectory(directory.resolve("backups"));
    Files.createSymbolicLink(backups.resolve("link"), directory);
    Files.createSymbolicLink(backups.resolve("dangling"), directory.resolve("absent"));
    Locations locations = locations("[\"" + backups + "\", \"s3://bucket/bank\"]");

    assertThat(status(locations, wanted.replace("DIR", directory.toString()))).isEqualTo(status);
  }

  @Test
  void nothing_is_allowed_by_default() {
    assertThat(status(locations("[]"), directory.toString())).isEqualTo(403);
  }

  @Test
  void a_refusal_names_the_locations_without_their_secrets() {
    Locations locations = locations("[\"s3://key:hunter2@bucket/bank?secret=hunter2\"]");

    assertThatThrownBy(() -> locations.require("s3://other/bank"))
        .hasMessageContaining("bucket/bank")
        .hasMessageNotContaining("hunter2");
  }

  private static int status(Locations locations, String wanted) {
    try {
      locations.require(wanted);
      return 200;
    } catch (Problem.Raised e) {
      return e.problem().status();
    }
  }

  private static Locations locations(String list) {
    return new Locations(
        Section.of(
            ConfigFactory.load(ConfigFactory.parseString("troupe.management.locations = " + list)),
            "troupe.management"));
  }
}
