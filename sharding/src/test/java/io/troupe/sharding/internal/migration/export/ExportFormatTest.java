package io.troupe.sharding.internal.migration.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import troupe.shaded.protobuf.ByteString;

/** The lines of an export, as they are written, and as people and their tools hand them back. */
class ExportFormatTest {
  static final Path GOLDEN = Path.of("src/test/resources/golden/export-1.jsonl");

  private static final Path WITH_ROWS = Path.of("src/test/resources/golden/export-2.jsonl");
  private static final int MAX_OBJECT_BYTES = 10_000;

  private static List<BackupRecord> read(byte[] file) throws IOException {
    List<BackupRecord> records = new ArrayList<>();
    ExportReader.read(new ByteArrayInputStream(file), MAX_OBJECT_BYTES, records::add);
    return records;
  }

  private static String write(List<BackupRecord> records) throws IOException {
    return write(records, ExportWriter.VERSION_OF_LEVEL_7);
  }

  private static String write(List<BackupRecord> records, int version) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ExportWriter writer = new ExportWriter(out, version);
    for (BackupRecord record : records) {
      writer.add(record);
    }
    writer.end();
    return out.toString(UTF_8);
  }

  private static String inVersion6(String file) {
    return file.replaceFirst("\"version\":\\d", "\"version\":6");
  }

  private static void requireRefusal(byte[] file, String message) {
    assertThatExceptionOfType(BadLineException.class)
        .isThrownBy(() -> read(file))
        .withMessageContaining(message);
  }

  @Test
  void a_payload_must_match_its_checksum_if_it_has_one() throws IOException {
    String file = Files.readString(GOLDEN.resolveSibling("export-7-checksums.jsonl"));
    String changed = file.replace("123456789", "123456780");

    assertThat(read(file.getBytes(UTF_8))).hasSize(1);
    requireRefusal(changed.getBytes(UTF_8), "the payload has changed");
    assertThat(read(changed.replaceFirst("\"crc32c\":\\d+,", "").getBytes(UTF_8))).hasSize(1);
  }

  @Test
  void kept_events_are_read_and_written_in_version_7_and_wrong_bounds_are_named()
      throws IOException {
    String file = Files.readString(GOLDEN.resolveSibling("export-7-kept-events.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)), ExportWriter.VERSION)).isEqualTo(file);
    requireRefusal(file.replace("After\":1", "After\":2").getBytes(UTF_8), "from 0 to 1");
    requireRefusal(file.replace("\"deletedTo\":2,", "").getBytes(UTF_8), "needs a deletedTo");
  }

  @Test
  void skips_are_read_and_written_in_version_7_and_wrong_bounds_are_named() throws IOException {
    String file = Files.readString(GOLDEN.resolveSibling("export-7-skips.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)), ExportWriter.VERSION)).isEqualTo(file);
    requireRefusal(file.replace("To\":10", "To\":1").getBytes(UTF_8), "from 2 to");
    requireRefusal(file.replace(",\"skippedTo\":40", "").getBytes(UTF_8), "from 1 to");
  }

  static Stream<String> sameFiles() throws IOException {
    String golden = Files.readString(GOLDEN);
    return Stream.of(
        golden,
        "\uFEFF" + golden.replace("\n", "\r\n"),
        golden.replace("\n", "\r"),
        "\n" + golden.replace("\n", " \n\t\n\n "),
        golden.strip(),
        golden.replace("ä", "\\u00E4").replace("\"kind\":", " \"kind\" : "),
        golden
            .replace("\"tags\":[],", "\"tags\":null,")
            .replace("\"offset\":\"10\"", "\"offset\":10"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("sameFiles")
  void a_file_of_version_1_is_read_and_written_in_version_6_however_it_was_saved(String file)
      throws IOException {
    assertThat(write(read(file.getBytes(UTF_8)))).isEqualTo(inVersion6(Files.readString(GOLDEN)));
  }

  @Test
  void a_file_of_version_2_is_read_and_written_in_version_6() throws IOException {
    assertThat(write(read(Files.readAllBytes(WITH_ROWS))))
        .isEqualTo(inVersion6(Files.readString(WITH_ROWS)));
  }

  @Test
  void a_file_of_version_4_is_read_and_written_in_version_6_and_a_wrong_call_is_named()
      throws IOException {
    String file = Files.readString(WITH_ROWS.resolveSibling("export-4.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)))).isEqualTo(inVersion6(file));
    requireRefusal(file.replace("charge", "a b").getBytes(UTF_8), "the name of a DurableCall");
    requireRefusal(file.replace(":true", ":1").getBytes(UTF_8), "must be true or false");
  }

  @Test
  void a_list_of_mends_is_read_and_written_in_version_6_and_a_wrong_one_is_named()
      throws IOException {
    String file = Files.readString(WITH_ROWS.resolveSibling("export-5-mends.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)))).isEqualTo(inVersion6(file));
    requireRefusal(file.replace("at 3", "3").getBytes(UTF_8), "must have texts such as");
    requireRefusal(file.replace("to 5", "to 2").getBytes(UTF_8), "rising order");
    requireRefusal(file.replace("at 6", "at 7").getBytes(UTF_8), "must end at mendedAt");
  }

  @Test
  void a_file_of_version_3_is_read_and_written_in_version_6_and_a_wrong_digest_is_named()
      throws IOException {
    String file = Files.readString(WITH_ROWS.resolveSibling("export-3.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)))).isEqualTo(inVersion6(file));
    requireRefusal(
        file.replace("none", "all").getBytes(UTF_8), "must be fields, fingerprint or none");
    requireRefusal(
        file.replace("shop.Add", "x".repeat(2_049)).getBytes(UTF_8), "at most 2048 characters");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          order-17; ''; line 3: the field "key" must have 1 to 1024 bytes
          :true; :1; line 3: the field "persisted" must be true or false
          Stock|tea; tea; line 5: the field "to" must have the form TYPE|ID
          "due":8000; "due":-1; line 6: the field "due" must be a whole number
          ,"sends":1; ''; line 7: the field "sends" is 0, but the file has 1
          """)
  void a_wrong_key_send_or_timer_is_named(String right, String wrong, String message)
      throws IOException {
    requireRefusal(Files.readString(WITH_ROWS).replace(right, wrong).getBytes(UTF_8), message);
  }

  static Stream<String> payloads() {
    return Stream.of(
        "",
        "null",
        "12",
        "\"a\"",
        "{}",
        " {}",
        "{} ",
        "{}{}",
        "{\n}",
        "{\"a\":01}",
        "[1e400,-0.0]",
        "[" + "1".repeat(1001) + ",\"\\u00e4\\/\"]",
        "{\"a\":1,\"a\":2}",
        "[\"\\ud800\"]",
        "[\"\u2028\"]",
        "\uFEFF{}",
        "\0",
        "\\\"",
        "[".repeat(201) + "]".repeat(201),
        "[".repeat(202) + "]".repeat(202));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("payloads")
  void a_payload_keeps_each_byte(String payload) throws IOException {
    Serialized.Builder state =
        Serialized.newBuilder().setSerializerId(-1).setPayload(ByteString.copyFromUtf8(payload));
    SavedSnapshot.Builder saved =
        SavedSnapshot.newBuilder()
            .setPersistenceId("a\"\n\0")
            .setSnapshot(Snapshot.newBuilder().setState(state));
    List<BackupRecord> records = List.of(BackupRecord.newBuilder().setSnapshot(saved).build());

    assertThat(read(write(records).getBytes(UTF_8))).isEqualTo(records);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          "version":1; "version":8; line 1: version 8 is of a later release
          troupe-export; other; line 1: this is not how an export
          "deletedTo":2; "deletedTo":7; line 2: the field "deletedTo" must be a whole number from 0 to 6
          "tags":["carts","red"]; "tag":["carts"]; line 3: the field "tag" is not known here
          "tags":["carts","red"]; "tags":[1]; line 3: the field "tags" must be a list of texts
          "timestamp":1000; "timestamp":1e3; line 3: the field "timestamp" must be a whole number
          "timestamp":1000; "timestamp":9999999999999999999; line 3: the field "timestamp" must be
          "timestamp":1000; "timestamp":1,"timestamp":2; line 3: the field "timestamp" stands twice
          1.50}}}; 1.50}}; line 3: expected }, but the line ends
          "sequenceNr":4,"timestamp":1001,"offset"; "sequenceNr":3,"timestamp":1,"offset"; line 4: the field "sequenceNr" must be a whole number from 4 to 6
          "offset":"30"; "offset":"5"; line 4: the field "offset" must be a whole number from 10
          by Anna; \\udc00; line 4: the field "text" has a lone surrogate
          by Anna; \\uİİĴı; line 4: expected a hexadecimal digit
          AAH/; A!; line 5: the field "base64" is not Base64
          "base64"; "text":"","base64"; line 5: a payload needs one of
          "highest":6; "highest":7; line 6: event 7 of "Cart|änna", its highest, is missing
          "id":"Cart|berta","seq; "id":"Cart|carla","seq; line 7: the events of "Cart|carla" must follow
          "revision":7; "revision":0; line 11: the field "revision" must be
          ,"deleted":true; ,"tag2":1; line 12: the field "payload" is missing
          "kind":"remembered"; "kind":"other"; line 13: the field "kind" must be
          "events":4; "events":5; line 14: the field "events" is 5, but the file has 4
          """)
  void a_wrong_line_is_named(String right, String wrong, String message) throws IOException {
    String file = Files.readString(GOLDEN).replace(right, wrong).replace("\n", "\r\n");

    requireRefusal(file.getBytes(UTF_8), message);
  }

  @Test
  void a_file_that_is_cut_anywhere_is_refused() throws IOException {
    byte[] golden = Files.readAllBytes(GOLDEN);

    for (int length = 0; length < golden.length - 1; length++) {
      requireRefusal(Arrays.copyOf(golden, length), "line ");
    }
  }

  @Test
  void other_encodings_joined_files_and_oversized_lines_are_refused() throws IOException {
    String golden = Files.readString(GOLDEN);

    requireRefusal(golden.getBytes(UTF_16), "line 1: it is not text in UTF-8");
    requireRefusal(golden.getBytes(UTF_16LE), "line 1: it is not text in UTF-8");
    requireRefusal(golden.getBytes(ISO_8859_1), "line 2: it is not text in UTF-8");
    requireRefusal((golden + "\n" + golden).getBytes(UTF_8), "line 16: it follows the end");
    requireRefusal(
        golden.replace("at 2", "x".repeat(MAX_OBJECT_BYTES)).getBytes(UTF_8), "line 9: it holds");
    requireRefusal(
        golden.replace("at 2", "x".repeat(2 << 20)).getBytes(UTF_8), "line 9: it is longer");
  }

  @Test
  void seeds_and_groups_are_read_and_written_in_version_6_and_a_wrong_one_is_named()
      throws IOException {
    String file = Files.readString(WITH_ROWS.resolveSibling("export-5-seeds.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)))).isEqualTo(inVersion6(file));
    requireRefusal(file.replace("0e0f", "0e").getBytes(UTF_8), "32 hexadecimal digits");
    requireRefusal(file.replace("acme", "").getBytes(UTF_8), "must have 1 to 1024 bytes");
  }

  @Test
  void seeds_of_sorted_effects_are_read_and_written() throws IOException {
    String file = Files.readString(WITH_ROWS.resolveSibling("export-6-seeds.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)))).isEqualTo(inVersion6(file));
    requireRefusal(file.replace("0e0f01", "0e0f03").getBytes(UTF_8), "which 01 or 02 may follow");
  }

  @Test
  void seeds_of_named_effects_are_read_and_written_in_version_7() throws IOException {
    String file = Files.readString(WITH_ROWS.resolveSibling("export-7-seeds.jsonl"));

    assertThat(write(read(file.getBytes(UTF_8)), ExportWriter.VERSION)).isEqualTo(file);
  }
}
