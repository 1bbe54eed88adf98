package io.troupe.s3.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.troupe.s3.internal.FaultyProxy.Fault;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The target against a real server, behind a proxy that makes requests fail. */
@EnabledIfSystemProperty(
    named = "weed",
    matches = ".+",
    disabledReason = "needs SeaweedFS and -Pseaweedfs: see docs/internals/testing.md")
class S3TargetTest {
  private static final int KEYS_IN_PAGE = 3;
  private static final int BYTES_IN_RANGE = 50_000;
  private static final byte[] CONTENT = bytes(120_000);

  private static SeaweedServer server;

  private final String prefix = UUID.randomUUID() + "/night ly";
  private final List<BackupTarget> opened = new ArrayList<>();
  private FaultyProxy proxy;
  private Map<String, String> settings;
  private BackupTarget target;

  @BeforeAll
  static void startServer(@TempDir Path directory) throws IOException {
    server = new SeaweedServer(directory);
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void startProxy() throws IOException {
    proxy = new FaultyProxy(server.port());
    settings = SeaweedServer.settings(proxy.port());
    target = open(SeaweedServer.BUCKET, prefix + "/");
  }

  @AfterEach
  void stopProxy() throws IOException {
    for (BackupTarget each : opened) {
      each.close();
    }
    proxy.close();
  }

  private BackupTarget open(String bucket, String keyPrefix) throws IOException {
    S3Settings read = S3Settings.read(key -> Optional.ofNullable(settings.get(key)));
    opened.add(new S3Target(new Location(bucket, keyPrefix), read, KEYS_IN_PAGE, BYTES_IN_RANGE));
    return opened.get(opened.size() - 1);
  }

  private static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private byte[] read(String name) throws IOException {
    try (InputStream in = target.read(name).orElseThrow()) {
      return in.readAllBytes();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, BYTES_IN_RANGE, BYTES_IN_RANGE + 1, 2 * BYTES_IN_RANGE})
  void an_object_is_written_once_and_is_there_until_it_is_deleted(int length) throws IOException {
    assertThat(target.read("a/b.1")).isEmpty();
    assertThat(target.create("a/b.1", bytes(length))).isTrue();
    assertThat(target.create("a/b.1", CONTENT)).isFalse();

    assertThat(read("a/b.1")).isEqualTo(bytes(length));
    target.delete("a/b.1");
    target.delete("a/b.1");
    assertThat(target.read("a/b.1")).isEmpty();
    assertThat(target.list("")).isEmpty();
  }

  @Test
  void a_listing_has_all_pages_although_some_fail_and_nothing_of_a_neighbour() throws IOException {
    List<String> names = IntStream.range(0, 10).mapToObj(n -> "chain-" + n % 2 + "/" + n).toList();
    for (String name : names) {
      target.create(name, bytes(7));
    }
    open(SeaweedServer.BUCKET, prefix + "2/").create("chain-0/0", bytes(1));
    proxy.spoil("GET", Fault.NONE, Fault.UNAVAILABLE, Fault.NONE, Fault.CUT_ANSWER);

    assertThat(target.list(""))
        .allMatch(entry -> entry.bytes() == 7)
        .extracting(BackupTarget.Entry::name)
        .containsExactlyInAnyOrderElementsOf(names);
    assertThat(proxy.count("GET")).isGreaterThanOrEqualTo(6);
    assertThat(target.list("cha")).hasSize(10);
    assertThat(target.list("chain-1/")).hasSize(5);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNAVAILABLE", "CONFLICT", "CUT_REQUEST", "DAMAGE_REQUEST"})
  void a_failed_upload_is_repeated(Fault fault) throws IOException {
    proxy.spoil("PUT", fault, fault);

    assertThat(target.create("piece", CONTENT)).isTrue();
    assertThat(read("piece")).isEqualTo(CONTENT);
  }

  @Test
  void an_upload_whose_answer_was_lost_finds_its_own_object() throws IOException {
    proxy.spoil("PUT", Fault.LOSE_ANSWER);

    assertThat(target.create("piece", CONTENT)).isFalse();
    assertThat(read("piece")).isEqualTo(CONTENT);
  }

  @Test
  void an_upload_that_always_fails_is_given_up_and_leaves_nothing() throws IOException {
    proxy.spoil("PUT", Fault.CUT_REQUEST, Fault.CUT_REQUEST, Fault.UNAVAILABLE);

    assertThatIOException()
        .isThrownBy(() -> target.create("piece", CONTENT))
        .withMessageContaining("cannot write piece to s3://backups/")
        .withMessageContaining("503")
        .withMessageNotContaining(SeaweedServer.KEY_ID)
        .withNoCause();
    assertThat(target.list("")).isEmpty();
  }

  @Test
  void of_uploads_at_once_only_one_is_stored() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(6);
    List<Future<Boolean>> results =
        threads.invokeAll(
            IntStream.range(0, 6)
                .mapToObj(
                    n -> (Callable<Boolean>) () -> target.create("manifest", bytes(9_000 + n)))
                .toList());
    threads.shutdown();

    byte[] stored = read("manifest");
    for (int n = 0; n < results.size(); n++) {
      assertThat(results.get(n).get()).isEqualTo(stored.length == 9_000 + n);
    }
  }

  @Test
  void a_download_that_is_cut_off_goes_on_and_never_looks_like_a_short_object() throws IOException {
    target.create("piece", CONTENT);

    proxy.spoil("GET", Fault.CUT_ANSWER, Fault.NONE, Fault.CUT_ANSWER, Fault.LOSE_ANSWER);
    assertThat(read("piece")).isEqualTo(CONTENT);
    proxy.spoil("GET", Fault.NONE, Fault.CUT_ANSWER, Fault.CUT_ANSWER, Fault.CUT_ANSWER);
    assertThatIOException()
        .isThrownBy(() -> read("piece"))
        .withMessageContaining("cannot read piece");
  }

  @Test
  void a_silent_server_is_given_up() throws IOException {
    settings.put("troupe.s3.timeout-seconds", "1");
    settings.put("troupe.s3.max-attempts", "2");
    proxy.spoil("GET", Fault.SILENCE, Fault.SILENCE, Fault.SILENCE, Fault.SILENCE);

    assertThatIOException()
        .isThrownBy(() -> open(SeaweedServer.BUCKET, "").list(""))
        .withMessageMatching(".*(timeout-seconds|timed out).*");
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void a_web_page_is_no_empty_bucket() {
    proxy.spoil("GET", Fault.WEB_PAGE);

    assertThatIOException()
        .isThrownBy(() -> target.list(""))
        .withMessageContaining("troupe.s3.endpoint");
  }

  @Test
  void a_missing_bucket_is_no_empty_one() throws IOException {
    BackupTarget missing = open("missing", "");

    assertThatIOException()
        .isThrownBy(() -> missing.list(""))
        .withMessageContaining("create the bucket");
  }

  @Test
  void a_wrong_secret_is_explained_and_not_shown() throws IOException {
    settings.put("troupe.s3.secret-access-key", "mistyped");
    BackupTarget refused = open(SeaweedServer.BUCKET, "");

    assertThatIOException()
        .isThrownBy(() -> refused.create("piece", CONTENT))
        .withMessageContaining("403")
        .withMessageContaining("secret-access-key")
        .withMessageNotContaining("mistyped");
    assertThatIOException().isThrownBy(() -> refused.read("piece")).withMessageContaining("403");
  }
}
