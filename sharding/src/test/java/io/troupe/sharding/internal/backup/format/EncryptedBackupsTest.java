package io.troupe.sharding.internal.backup.format;

import static io.troupe.sharding.internal.backup.format.WrittenBackups.STORE;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.at;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.id;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.state;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.Backups;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.spi.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedBackupsTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/backup-4.txt");
  private static final Path GOLDEN_KEYS = GOLDEN.resolveSibling("backup-4-test-keys.json");

  private final Path directory;
  private final Path keys;
  private final long firstKey;
  private final WrittenBackups clear;
  private final WrittenBackups backups;

  EncryptedBackupsTest(@TempDir Path temporary) throws IOException {
    directory = temporary.resolve("target");
    keys = temporary.resolve("keys.json");
    firstKey = Backups.createKeyFile(keys);
    clear = new WrittenBackups(directory);
    backups = with(keys);
  }

  private WrittenBackups with(Path keyFile) throws IOException {
    return new WrittenBackups(directory, Targets.open(directory.toUri(), Optional.of(keyFile)));
  }

  private static List<String> problems(WrittenBackups reader) throws IOException {
    return Verification.ofAll(reader.target, progress -> {});
  }

  /** Encryption is random, so the file is read. {@code -Dtests.golden.write=true} writes it. */
  @Test
  void a_chain_of_format_4_with_two_keys_is_read_back() throws IOException {
    if (Boolean.getBoolean("tests.golden.write") && !Files.exists(GOLDEN)) {
      Manifest full = backups.full(1);
      Backups.rotateKey(keys);
      BackupWriter writer = BackupWriter.increment(with(keys).target, full, backups.random);
      writer.add(state("two segments", 4_200));
      writer.complete(at(2));
      List<String> lines = new ArrayList<>();
      for (String name : backups.objects()) {
        lines.add(
            name + " " + HexFormat.of().formatHex(Files.readAllBytes(directory.resolve(name))));
      }
      Files.write(GOLDEN, lines);
      Files.copy(keys, GOLDEN_KEYS);
    }
    MemoryTarget stored = new MemoryTarget();
    for (String line : Files.readAllLines(GOLDEN)) {
      stored.create(line.split(" ")[0], HexFormat.of().parseHex(line.split(" ")[1]));
    }
    BackupTarget opened = new EncryptedTarget(stored, KeyFile.read(GOLDEN_KEYS));
    Catalog catalog = new Catalog(opened);

    assertThat(catalog.records(WrittenBackups.newestIn(opened).orElseThrow(), 0))
        .containsExactly(state("two segments", 4_200));
  }

  @Test
  void objects_show_nothing_and_keep_their_bytes_and_sizes_around_the_ends_of_segments()
      throws IOException {
    for (int size : List.of(0, 1, 4_039, 4_040, 4_041, 8_119, 8_120, 8_121, 100_000, 20)) {
      byte[] content = "a".repeat(size).getBytes(UTF_8);
      String name = size + ".piece";
      assertThat(backups.target.create(name, content)).isTrue();

      assertThat(Files.readString(directory.resolve(name), ISO_8859_1))
          .doesNotContain("a".repeat(10));
      assertThat(backups.target.list(name).get(0).bytes()).isEqualTo(size);
      assertThat(new Catalog(backups.target).read(name, size + 1)).isEqualTo(content);
    }
  }

  @Test
  void an_altered_or_cut_object_is_named_also_if_its_length_and_checksum_were_made_to_fit()
      throws IOException {
    BackupWriter writer = BackupWriter.full(backups.target, STORE, backups.random);
    writer.add(state("three segments", 9_000));
    writer.complete(at(1));
    for (String name : backups.objects()) {
      byte[] whole = Files.readAllBytes(directory.resolve(name));
      List<byte[]> variants = new ArrayList<>();
      for (int at = 0; at < whole.length; at += at < 64 || at > whole.length - 120 ? 3 : 101) {
        byte[] changed = whole.clone();
        changed[at] ^= (byte) (1 << at % 8);
        variants.addAll(List.of(changed, fitted(changed, whole.length), Arrays.copyOf(whole, at)));
      }
      variants.add(Arrays.copyOf(whole, whole.length + 1));
      for (int length : List.of(20, 24, 24 + 4_096, 24 + 8_192, whole.length + 1)) {
        variants.add(fitted(whole, length));
      }
      variants.removeIf(it -> Arrays.equals(it, whole));
      for (byte[] variant : variants) {
        Files.write(directory.resolve(name), variant);
        assertThat(problems(backups)).singleElement().asString().contains(name);
      }
      Files.write(directory.resolve(name), whole);
    }
    assertThat(problems(backups)).isEmpty();
  }

  private static byte[] fitted(byte[] object, int length) {
    byte[] copy = Arrays.copyOf(object, length);
    ObjectFraming.writeAround(
        copy, length - ObjectFraming.OWN_BYTES, ObjectFraming.VERSION_OF_ENCRYPTION);
    return copy;
  }

  @Test
  void an_object_of_another_name_is_refused_and_so_is_its_own_plaintext() throws IOException {
    backups.increment(backups.full(1), 2);
    List<String> names = backups.objects();
    for (String name : names) {
      Path file = directory.resolve(name);
      byte[] whole = Files.readAllBytes(file);

      Files.write(file, new Catalog(backups.target).read(name, whole.length));
      assertThat(problems(backups)).singleElement().asString().contains(name + " is not encrypted");
      assertThat(WrittenBackups.newestIn(backups.target)).isEmpty();

      Files.write(file, Files.readAllBytes(directory.resolve(names.get(names.indexOf(name) ^ 2))));
      assertThat(problems(backups)).singleElement().asString().contains(name + " is not authentic");
      Files.write(file, whole);
    }
  }

  @Test
  void a_clear_chain_is_reported_once_and_is_neither_restored_nor_extended_with_keys()
      throws IOException {
    clear.increment(clear.full(1), 2);
    List<String> damage = new ArrayList<>();

    assertThat(new NewestChain(STORE).look(backups.target, damage::add)).isEmpty();
    assertThat(damage).singleElement().asString().contains("is not encrypted");
    assertThat(problems(backups)).hasSize(1);
    assertThatThrownBy(() -> new Catalog(backups.target).lastBefore(Instant.MAX))
        .hasMessageContaining("is not encrypted");

    Manifest encrypted = backups.full(3);
    assertThat(new Catalog(backups.target).lastBefore(Instant.MAX)).isEqualTo(encrypted);
    assertThat(Retention.apply(backups.target, STORE, Duration.ZERO, Long.MAX_VALUE)).hasSize(1);
  }

  @Test
  void without_its_key_a_chain_is_neither_extended_nor_replaced_nor_deleted() throws IOException {
    Path otherKeys = keys.resolveSibling("other.json");
    Backups.createKeyFile(otherKeys);
    Manifest last = backups.increment(backups.full(1), 2);
    Files.write(backups.manifest(last), new byte[1]);

    assertThatThrownBy(() -> WrittenBackups.newestIn(clear.target))
        .hasMessageContainingAll("0.manifest is encrypted", "troupe.sharding.backup.key-file");
    assertThatThrownBy(() -> WrittenBackups.newestIn(with(otherKeys).target))
        .hasMessageContainingAll("key " + firstKey, otherKeys.toString());

    for (WrittenBackups other : List.of(with(otherKeys), clear)) {
      other.full(3);
      assertThat(Retention.apply(other.target, STORE, Duration.ZERO, Long.MAX_VALUE)).isEmpty();
    }
  }

  @Test
  void a_key_is_rotated_within_a_chain_and_the_file_keeps_its_mode() throws IOException {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keys)))
        .isEqualTo("rw-------");
    Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("r--r-----"));
    Manifest full = backups.full(1);

    long secondKey = Backups.rotateKey(keys);
    Manifest increment = with(keys).increment(full, 2);

    assertThat(Backups.verify(directory.toUri(), keys, id(increment), progress -> {})).isEmpty();
    assertThat(problems(backups)).singleElement().asString().contains("key " + secondKey);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keys)))
        .isEqualTo("r--r-----");
  }

  @Test
  void a_node_that_is_one_step_behind_in_a_rotation_goes_on_with_the_chain() throws IOException {
    Path behind = Files.copy(keys, keys.resolveSibling("behind.json"));
    long secondKey = Backups.addKey(keys);
    Manifest full = with(keys).full(1);
    assertThat(WrittenBackups.newestIn(with(behind).target)).contains(full);

    Files.write(behind, Files.readAllBytes(keys));
    Backups.activateKey(keys, secondKey);
    Manifest increment = with(keys).increment(full, 2);

    assertThat(WrittenBackups.newestIn(with(behind).target)).contains(increment);
    assertThat(problems(backups)).singleElement().asString().contains("key " + secondKey);
  }

  @Test
  void a_key_is_retired_only_when_no_backup_needs_it() throws IOException {
    List<URI> targets = List.of(directory.toUri());
    Manifest old = backups.full(1);
    long secondKey = Backups.rotateKey(keys);
    with(keys).full(2);

    assertThatThrownBy(() -> Backups.retireKey(keys, secondKey, targets))
        .hasMessageContaining("encrypts new backups");
    assertThatThrownBy(() -> Backups.retireKey(keys, -1, targets))
        .hasMessageContaining("but the keys [" + firstKey);
    assertThatThrownBy(() -> Backups.retireKey(keys, firstKey, targets))
        .hasMessageContainingAll(id(old), "needs key " + firstKey);
    assertThatThrownBy(
            () -> Backups.retireKey(keys, firstKey, List.of(directory.resolve("typo").toUri())))
        .hasMessageContaining("has no backup");

    Retention.apply(with(keys).target, STORE, Duration.ZERO, Long.MAX_VALUE);
    Backups.retireKey(keys, firstKey, targets);

    assertThat(KeyFile.read(keys).has((int) firstKey)).isFalse();
    assertThat(problems(with(keys))).isEmpty();
  }

  @Test
  void a_key_file_may_be_utf_16_or_have_a_byte_order_mark() throws IOException {
    backups.full(1);
    String json = Files.readString(keys);
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
      Files.write(keys, ("\uFEFF" + json + "\r\n").getBytes(charset));

      assertThat(problems(with(keys))).isEmpty();
    }
  }

  @Test
  void the_fault_of_an_edited_key_file_is_named() throws IOException {
    String json = Files.readString(keys);
    Map<String, String> edits =
        Map.of(
            json.replace("}]", "},]"), "wrong or cut off near line 1",
            json.substring(0, 100), "wrong or cut off",
            json.replaceFirst("\\d+", "7"), "names key 7, which it lacks",
            json.replace("ENABLED", "DISABLED"), "is not enabled",
            json.replace("\"status\"", "\"state\""), "entry 1 lacks",
            json.replace("\"value\":\"", "\"value\":\"x"), "the data of a key is changed");
    for (Map.Entry<String, String> edit : edits.entrySet()) {
      Files.writeString(keys, edit.getKey());

      assertThatThrownBy(() -> KeyFile.read(keys)).hasMessageContaining(edit.getValue());
    }
  }

  @Test
  void a_key_file_is_never_overwritten_and_never_quoted() throws IOException {
    for (String content : List.of("", "SECRET", "{\"key\": SECRET}", "{\"key\": []}", "[")) {
      Files.writeString(keys, content);

      assertThatThrownBy(() -> Backups.createKeyFile(keys)).hasMessageContaining("exists already");
      assertThatThrownBy(() -> Backups.rotateKey(keys))
          .hasMessageContaining("keys.json is no JSON keyset")
          .hasMessageNotContaining("SECRET")
          .hasNoCause();
      assertThat(keys).hasContent(content);
    }
  }

  @Test
  void a_target_that_fails_while_it_is_read_is_not_taken_for_damage() throws IOException {
    byte[] whole = Files.readAllBytes(backups.manifest(backups.full(1)));
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    BackupTarget failing =
        new MemoryTarget() {
          @Override
          public Optional<InputStream> read(String name) {
            return Optional.of(
                new SequenceInputStream(new ByteArrayInputStream(whole, 0, 70), closed));
          }
        };

    assertThatThrownBy(
            () -> new Catalog(new EncryptedTarget(failing, KeyFile.read(keys))).read("a", 1_000))
        .isExactlyInstanceOf(IOException.class)
        .hasMessageEndingWith("Stream closed");
  }
}
