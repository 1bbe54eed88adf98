package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.ObjectJson;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.protobufv3.internal.ByteString;
import org.apache.pekko.protobufv3.internal.BytesValue;
import org.apache.pekko.protobufv3.internal.Field;
import org.apache.pekko.protobufv3.internal.ListValue;
import org.apache.pekko.protobufv3.internal.Option;
import org.apache.pekko.protobufv3.internal.Struct;
import org.apache.pekko.protobufv3.internal.Timestamp;
import org.apache.pekko.protobufv3.internal.UInt64Value;
import org.apache.pekko.protobufv3.internal.Value;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users' objects as JSON: in earlier states, in the command {@code entity}, and in tables. */
@Tag("ci")
class BrowsingTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String ODD = "../<b>\"a\"</b>\n\u0000";
  private static final Set<String> STARTED = ConcurrentHashMap.newKeySet();
  private static final AtomicInteger SIGNALS = new AtomicInteger();

  @TempDir private static Path directory;
  private static NotesApplication node;

  interface Cbor {}

  record Put(String text, @JsonProperty("big") long number) implements Cbor {}

  record Card(String owner, int pin) implements Cbor {
    @Override
    public String toString() {
      return "Card[owner=" + owner + ", pin=***]";
    }
  }

  /** Is changed in place, as a state may be. */
  record Content(List<Object> items) implements Cbor {}

  record Store(List<Object> events, ActorRef<String> replyTo)
      implements NoSerializationVerificationNeeded {}

  private static final class Box extends EventSourcedBehavior<Store, Object, Content> {
    Box(String type, String id) {
      super(PersistenceId.of(type, id));
    }

    @Override
    public Content emptyState() {
      return new Content(new ArrayList<>());
    }

    @Override
    public CommandHandler<Store, Object, Content> commandHandler() {
      return (state, it) -> Effect().persist(it.events()).thenReply(it.replyTo(), stored -> "");
    }

    @Override
    public EventHandler<Content, Object> eventHandler() {
      return (state, event) -> {
        state
            .items()
            .add(
                event.equals("cycle")
                    ? state
                    : event.equals("huge") ? "x".repeat(10 << 20) : event);
        return state;
      };
    }

    @Override
    public SignalHandler<Content> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              RecoveryCompleted.instance(),
              state -> SIGNALS.addAndGet(persistenceId().id().equals("Box|past") ? 1 : 0))
          .build();
    }
  }

  @BeforeAll
  static void start() throws IOException {
    Path tokens =
        Files.writeString(
            directory.resolve("tokens"),
            "rita read the-token-for-read\ncarl change the-token-for-change\n");
    node =
        NotesApplication.start(
            directory.resolve("data"),
            directory,
            """
            pekko.actor.serialization-bindings { "%s" = jackson-cbor }
            troupe.management.named-tokens-file = "%s"
            """
                .formatted(Cbor.class.getName(), tokens));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void store(String type, String id, Object... events) {
    EntityTypeKey<Store> key = EntityTypeKey.create(Store.class, type);
    ReplicatedSharding sharding = ReplicatedSharding.get(node.system());
    if (STARTED.add(type)) {
      sharding.init(Entity.of(key, it -> new Box(type, it.getEntityId())));
    }
    Waiting.get(
        sharding
            .entityRefFor(key, id)
            .<String>ask(replyTo -> new Store(List.of(events), replyTo), Waiting.PATIENCE));
  }

  private static JsonNode get(String role, String route) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://" + node.address() + "/troupe/" + route + "&json=true"))
            .header("Authorization", "Bearer the-token-for-" + role)
            .build();
    return JSON.readTree(HTTP.send(request, BodyHandlers.ofString()).body());
  }

  /** Returns the items of a box before and after an event. */
  private static String change(String id, int event) throws Exception {
    JsonNode both = get("read", "entity/recovered?type=Box&id=" + id + "&event=" + event);
    return (both.at("/before/json").asText() + ">" + both.at("/state/json").asText())
        .replaceAll("items|@class[^}]*|[^\\w>]", "");
  }

  private static String[] export(String name, String... more) {
    return Stream.concat(
            Stream.of("export", "--tables", directory.resolve(name).toString()), Stream.of(more))
        .toArray(String[]::new);
  }

  private static List<JsonNode> lines(String file) throws IOException {
    List<JsonNode> all = new ArrayList<>();
    for (String line : Files.readAllLines(directory.resolve(file))) {
      all.add(JSON.readTree(line));
    }
    return all;
  }

  @Test
  void the_states_around_an_event_are_recovered_without_a_signal() throws Exception {
    store("Box", "past", "a", "b", "c");

    assertThat(List.of(change("past", 1), change("past", 3))).containsExactly(">a", "ab>abc");
    assertThat(get("read", "entity/recovered?type=Box&id=past").at("/state/json").asText())
        .isEqualTo("{\"items\":[\"a\",\"b\",\"c\"],\"@class\":\"BrowsingTest.Content\"}");
    assertThat(SIGNALS).hasValue(1);
    assertThat(get("read", "entity/recovered?type=Box&id=past&event=4").toString())
        .contains("its last event is 3");
    assertThat(get("read", "entity/recovered?type=Box&id=past&event=0").toString())
        .contains("event=0 is invalid");
    assertThat(get("read", "entity/recovered?type=Box&id=none").toString())
        .contains("no event and no durable state");
    assertThat(get("read", "entity/recovered?type=None&id=past").toString())
        .contains("ask a node that has");
  }

  @Test
  void states_and_tables_follow_the_mends() throws Exception {
    store("Box", "mended", "a", "X", "Y");
    node.run("mend", "Box", "mended", "--to-event", "1", "--yes", "--even-if-written").done();
    store("Box", "mended", "b", "Z");
    node.run("mend", "Box", "mended", "--to-event", "4", "--yes", "--even-if-written").done();
    store("Box", "mended", "c");

    assertThat(
            List.of(
                change("mended", 3), change("mended", 4), change("mended", 5), change("mended", 6)))
        .containsExactly("aX>aXY", "a>ab", "ab>abZ", "ab>abc");
    assertThat(get("read", "entity/mends?type=Box&id=mended").get("mends"))
        .hasToString("[{\"at\":3,\"to\":1},{\"at\":5,\"to\":4}]");
    node.run(export("mended", "--type", "Box", "--entity", "mended")).done();
    assertThat(lines("mended/Box.events.jsonl"))
        .filteredOn(it -> it.get("takenBack").asBoolean())
        .map(it -> it.get("event").asText())
        .containsExactly("X", "Y", "Z");
    assertThat(lines("mended/Box.states.jsonl").get(0).at("/state/items"))
        .hasToString("[\"a\",\"b\",\"c\"]");
  }

  @Test
  void a_field_that_the_text_hides_needs_the_role_that_may_export() throws Exception {
    store("Box", "secret", new Put("open", Long.MAX_VALUE), new Card("anna", 987_654_321));

    for (String route :
        List.of(
            "entity/events?type=Box&id=secret", "entity/recovered?type=Box&id=secret&event=2")) {
      assertThat(get("read", route).toString())
          .contains("big", "pin=***", "needs the role change")
          .doesNotContain("987654321");
      assertThat(get("change", route).toString()).contains("987654321");
    }
    assertThat(
            JSON.readTree(node.run("entity", "Box", "secret", "--json").done())
                .at("/events/0/payload/json/big")
                .longValue())
        .isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void a_hidden_field_is_found_at_any_depth_and_also_if_its_value_stands_elsewhere() {
    Card card = new Card("7", 7);
    Put put = new Put("a", 1);
    List<Function<Object, Object>> wrappers =
        List.of(
            it -> it,
            Optional::of,
            it -> Map.of(it, 1),
            it -> Map.of(1, Set.of(it)),
            it -> new Content(List.of(it, Instant.EPOCH)),
            scala.Option::apply,
            it -> scala.jdk.javaapi.CollectionConverters.asScala(Map.of(1, it)).toList(),
            it -> new org.apache.pekko.japi.Pair<>(1, it));

    assertThat(wrappers).map(it -> it.apply(card)).allMatch(ObjectJson::hidesFields);
    assertThat(wrappers).map(it -> it.apply(put)).noneMatch(ObjectJson::hidesFields);
    assertThat(ObjectJson.hidesFields(new Content(List.of(new byte[1])))).isTrue();
  }

  @Test
  void messages_of_protobuf_have_its_form_and_other_serializers_have_none() throws IOException {
    record Unbound(Instant at) {}
    ObjectJson json = new ObjectJson(node.system());
    Value list =
        Value.newBuilder()
            .setListValue(
                ListValue.newBuilder()
                    .addValues(Value.newBuilder().setBoolValue(false))
                    .addValues(Value.newBuilder().setNullValueValue(0)))
            .build();

    assertThat(
            json.of(
                Field.newBuilder()
                    .setKind(Field.Kind.TYPE_BOOL)
                    .setOneofIndex(2)
                    .addOptions(Option.newBuilder().setName("\n"))
                    .build(),
                99))
        .hasValue(
            "{\"kind\":\"TYPE_BOOL\",\"oneofIndex\":2,\"options\":[{\"name\":\"\\n"
                + "\"}],\"@class\":\"Field\"}");
    assertThat(json.of(Struct.newBuilder().putFields("a", list).build(), 99))
        .hasValue("{\"a\":[false,null]}");
    assertThat(json.of(UInt64Value.of(-1), 99)).hasValue("\"18446744073709551615\"");
    assertThat(json.of(BytesValue.of(ByteString.copyFromUtf8("abc")), 99)).hasValue("\"YWJj\"");
    assertThat(json.of(Timestamp.newBuilder().setSeconds(60).build(), 99))
        .hasValue("\"1970-01-01T00:01:00Z\"");
    assertThat(json.of(new Unbound(Instant.EPOCH), 99))
        .hasValue("{\"at\":\"1970-01-01T00:00:00Z\",\"@class\":\"BrowsingTest.1Unbound\"}");
    assertThat(json.of("text", 99)).isEmpty();
  }

  @Test
  void an_event_with_a_reference_to_an_actor_has_json() throws Exception {
    record Subscribed(ActorRef<String> typed, org.apache.pekko.actor.ActorRef classic)
        implements Cbor {}
    store(
        "Topic",
        "news",
        new Subscribed(node.system().deadLetters(), node.system().classicSystem().deadLetters()));

    node.run(export("topic", "--type", "Topic")).done();

    assertThat(lines("topic/Topic.events.jsonl").get(0).at("/event/typed").asText())
        .endsWith("/deadLetters");
  }

  @Test
  void an_optional_state_has_the_json_of_its_content() throws IOException {
    ObjectJson json = new ObjectJson(node.system());
    Put put = new Put("a", 1);

    assertThat(json.of(Optional.of(put), 99)).isEqualTo(json.of(put, 99));
    assertThat(json.of(scala.Option.apply(put), 99)).isEqualTo(json.of(put, 99));
    assertThat(json.of(Optional.empty(), 99)).hasValue("null");
    assertThat(json.of(scala.Option.empty(), 99)).hasValue("null");
  }

  record Rating(int sum, int count, List<Object> remarks) {
    public int getAverage() {
      return sum / count;
    }
  }

  static final class Loop {
    final Loop next = this;
  }

  @Test
  void a_state_without_a_serializer_does_not_turn_into_text_for_some_of_its_values()
      throws IOException {
    ObjectJson json = new ObjectJson(node.system());

    assertThat(json.of(new Rating(4, 2, List.of()), 99)).isPresent();
    for (Object bad :
        List.of(
            new Rating(0, 0, List.of()),
            new Rating(1, 1, List.of("x".repeat(99_999))),
            new Loop())) {
      assertThatThrownBy(() -> json.of(bad, 99)).isInstanceOf(IOException.class);
    }
  }

  record Encrypted(String cipher) {
    public String getPlain() {
      return "secret";
    }
  }

  record Token(String name) {
    @JsonProperty
    String resolved() {
      return "secret";
    }
  }

  @Test
  void a_property_that_only_a_getter_has_is_hidden() {
    assertThat(List.of(new Encrypted("x"), new Token("x"))).allMatch(ObjectJson::hidesFields);
  }

  @Test
  void ids_are_listed_by_prefix_and_in_pages() throws Exception {
    List.of("a", "b", "b/1", "bä", "c", "d").forEach(id -> store("Listed", id, "x"));

    JsonNode first = get("read", "entities?type=Listed&prefix=b&limit=2");
    assertThat(first.get("ids")).hasToString("[\"b\",\"b/1\"]");
    assertThat(
            get(
                "read",
                "entities?type=Listed&prefix=b&limit=2&after=" + first.get("next").asText()))
        .hasToString("{\"ids\":[\"bä\"],\"next\":null}");
    assertThat(get("read", "entities?type=Listed&prefix=bb").get("ids")).isEmpty();
  }

  @Test
  void tables_are_of_one_moment_and_take_turns_and_cannot_be_imported() throws Exception {
    store("Moment", "one", new Put("early", Long.MAX_VALUE));
    Pace pace = ReplicaHost.get(node.system()).pace();
    Map<String, Long> turns = new ConcurrentHashMap<>();

    Waiting.get(
        ShardingAdmin.get(node.system())
            .exportTables(
                directory.resolve("moment"),
                "Moment",
                now -> {
                  store("Moment", "one", "late");
                  turns.put(now.step(), pace.begun(BackgroundWork.BACKUPS));
                }));

    String put =
        "{'text':'early','big':9223372036854775807,'@class':'BrowsingTest.Put'}".replace('\'', '"');
    assertThat(
            Files.readString(directory.resolve("moment/Moment.events.jsonl"))
                .replaceFirst("20[-\\d]+T[:\\d]+\\.\\d{3}Z", "T"))
        .isEqualTo(
            "{'type':'Moment','id':'one','sequenceNr':1,'time':'T','tags':[],'takenBack':false,'class':'Put','event':%s,'gap':null}\n"
                .replace('\'', '"'),
            put);
    assertThat(Files.readString(directory.resolve("moment/Moment.states.jsonl")))
        .isEqualTo(
            "{'type':'Moment','id':'one','sequenceNr':1,'class':'Content','state':{'items':[%s],'@class':'BrowsingTest.Content'},'gap':null}\n"
                .replace('\'', '"'),
            put);
    assertThat(turns.get("writing tables")).isGreaterThan(turns.get("reading shards"));
    for (String file :
        List.of("moment", "moment/Moment.events.jsonl", "moment/Moment.states.jsonl")) {
      assertThat(node.run("import", directory.resolve(file).toString()).failed(1))
          .contains("without --tables");
    }
    assertThat(node.run(export("moment")).failed(1)).contains("name a new directory");
    assertThat(node.run(export("none", "--type", "None")).failed(1)).contains("check the spelling");
    assertThat(directory).isDirectoryNotContaining("glob:**{.partial,none}");
  }

  @Test
  void bad_values_leave_gaps_and_odd_names_stay_text() throws Exception {
    store("Bad", "cyclic", "cycle");
    store("Bad", "huge", "huge");
    store("Bad", "good", "a");
    store("bad", "good", "a");
    store(ODD, ODD, ODD);
    node.storeUnreadableEvent("Bad|unreadable");
    DurableStateUpdateStore<Object> states = durableStates();
    Waiting.get(states.upsertObject("Sheet|kept", 1, new Put("a", 1), ""));
    Waiting.get(states.upsertObject("Sheet|deleted", 1, "b", ""));
    Waiting.get(states.deleteObject("Sheet|deleted", 2));

    assertThat(node.run(export("all")).failed(1)).contains("gaps 4");

    List<JsonNode> all = new ArrayList<>();
    String[] files = directory.resolve("all").toFile().list();
    for (String file : files) {
      all.addAll(lines("all/" + file));
    }
    assertThat(List.of(files))
        .map(it -> it.toLowerCase(Locale.ROOT))
        .doesNotHaveDuplicates()
        .allMatch(it -> it.matches("\\w[\\w.-]*"));
    assertThat(all)
        .filteredOn(it -> it.hasNonNull("gap"))
        .map(it -> it.get("id").asText())
        .containsExactlyInAnyOrder("cyclic", "huge", "unreadable", "unreadable");
    assertThat(all)
        .anyMatch(it ->
            Stream.of("type", "id", "event")
                .allMatch(field -> it.path(field).asText().equals(ODD)));
    assertThat(lines("all/Sheet.states.jsonl"))
        .map(it -> it.at("/state/text").asText())
        .containsExactly("a");
    String route = "entity/recovered?type=Bad&id=";
    assertThat(get("change", route + "cyclic").at("/state/problem").asText())
        .contains("StackOverflow");
    assertThat(get("change", route + "huge").at("/state/jsonProblem").asText())
        .contains("more than 1048576");
    assertThat(get("change", route + "unreadable").at("/state/problem").asText())
        .contains("event 1", "cannot be read");
  }

  @Test
  void persistence_ids_without_a_type_are_listed_and_exported() throws Exception {
    for (String id : List.of("Account-1", "Account-2", "Accounting|1")) {
      Waiting.get(durableStates().upsertObject(id, 1, new Put(id, 1), ""));
    }
    Path file = directory.resolve("accounts.jsonl");

    assertThat(node.run("entities", "--prefix", "Account").done().lines())
        .containsExactly("Account-1", "Account-2", "Accounting|1");
    assertThat(node.run("entities", "--prefix", "").done())
        .contains("Account-1")
        .doesNotContain("troupe-");
    node.run("export", file.toString(), "--prefix", "Account-").done();
    assertThat(file).content().contains("Account-1", "Account-2").doesNotContain("Accounting");
    node.run(export("account", "--persistence-id", "Account-2")).done();
    try (Stream<Path> files = Files.list(directory.resolve("account"))) {
      assertThat(files.filter(it -> it.toString().endsWith("states.jsonl")).findAny().orElseThrow())
          .content()
          .contains("Account-2")
          .hasLineCount(1);
    }
    assertThat(node.run(export("none", "--type", "Account")).failed(1)).contains("--prefix");
    assertThat(node.run(export("none", "--prefix", "Acx")).failed(1)).contains("begins with");
  }

  /** Stores three events. Deletes them all, or the first one after a snapshot. */
  private static final class Forgetful extends AbstractPersistentActor {
    private final String id;
    private org.apache.pekko.actor.ActorRef asker;

    Forgetful(String id) {
      this.id = id;
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().matchAny(event -> {}).build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(
              Long.class,
              to -> {
                asker = getSender();
                persistAll(List.of(55, 90, 8), event -> {});
                defer(
                    to,
                    it -> {
                      if (to < 3) {
                        saveSnapshot(new Content(new ArrayList<>()));
                      } else {
                        deleteMessages(to);
                      }
                    });
              })
          .match(SaveSnapshotSuccess.class, saved -> deleteMessages(1))
          .match(DeleteMessagesSuccess.class, done -> asker.tell(done, getSelf()))
          .build();
    }
  }

  @Test
  void an_export_names_the_histories_that_lack_their_beginning() throws Exception {
    store("Till", "whole", "a");
    for (long to : List.of(1L, 3L)) {
      Props props = Props.create(Forgetful.class, () -> new Forgetful("Till|" + to));
      Waiting.get(
          Patterns.ask(
              ((ExtendedActorSystem) node.system().classicSystem())
                  .systemActorOf(props, "till-" + to),
              to,
              Waiting.PATIENCE));
    }

    assertThat(node.run(export("tills", "--type", "Till")).done())
        .contains("histories that lack their first events: 2");
    assertThat(lines("tills/caveats.ndjson"))
        .filteredOn(it -> it.get("caveat").asText().equals("deletedEvents"))
        .map(it -> it.get("id").asText() + " to " + it.get("sequenceNr"))
        .containsExactlyInAnyOrder("1 to 1", "3 to 3");
  }

  sealed interface Step extends Cbor {}

  static final class Paid implements Step {
    public int cents = 500;
  }

  static final class Refunded implements Step {
    public int cents = 500;
  }

  @Test
  void objects_without_a_text_of_their_own_name_their_classes_for_the_role_read() throws Exception {
    store("Box", "plain", new Paid(), new Refunded());

    assertThat(get("read", "entity/events?type=Box&id=plain").findValuesAsText("json"))
        .map(it -> JSON.readTree(it).get("@class").asText())
        .containsExactly("BrowsingTest.Paid", "BrowsingTest.Refunded");
  }

  enum Stage {
    OPEN {}
  }

  @Test
  void an_enum_constant_with_a_body_has_the_class_of_its_enum_in_the_tables() throws Exception {
    Waiting.get(durableStates().upsertObject("Stage|a", 1, Stage.OPEN, ""));
    Path tables = directory.resolve("stages");

    node.run("export", "--tables", tables.toString(), "--type", "Stage").done();

    assertThat(tables.resolve("Stage.states.jsonl"))
        .content()
        .contains("\"class\":\"Stage\",\"state\":\"OPEN\"");
  }

  @SuppressWarnings("unchecked")
  private static DurableStateUpdateStore<Object> durableStates() {
    return DurableStateStoreRegistry.get(node.system())
        .getDurableStateStoreFor(DurableStateUpdateStore.class, "troupe.sharding.durable-state");
  }

  @Test
  void the_manual_has_the_questions_that_the_shop_tests() throws IOException {
    assertThat(Files.readString(Path.of("../../../docs/operate/browsing.md")))
        .contains(Files.readString(Path.of("../../../examples/shop/questions.sql")));
  }
}
