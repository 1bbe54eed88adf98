package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard's look into an entity. Needs {@code apt install chromium chromium-driver}. */
@Tag("soak")
class DashboardEntityTest {
  private static final String MARKUP = "<img src=x onerror=\"document.title='run'\"></pre>&amp; #?";
  private static final String TOKEN = "the-token-of-this-test";

  private Browser browser;
  private URI page;
  private Path tokens;
  private ActorSystem<Void> system;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    browser = new Browser(directory);
    tokens =
        Files.writeString(
            directory.resolve("tokens"),
            "wanda watch w-%1$s\nrita read r-%1$s\ncarl change c-%1$s\n".formatted(TOKEN));
    page = startNodeWithMarkup();
  }

  @AfterEach
  void stop() {
    if (system != null) {
      system.terminate();
    }
    if (browser != null) {
      browser.close();
    }
  }

  /** Stores markup as twelve events and their tag. */
  private static final class Markup extends EventSourcedBehavior<ActorRef<String>, String, String> {
    private Markup(String type) {
      super(PersistenceId.of(type, MARKUP));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<ActorRef<String>, String, String> commandHandler() {
      return (state, replyTo) ->
          Effect().persist(Collections.nCopies(12, MARKUP)).thenReply(replyTo, it -> it);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> event;
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of(MARKUP);
    }
  }

  @Test
  void the_page_asks_for_the_token_and_shows_markup_in_types_ids_and_events_as_text()
      throws IOException {
    browser.emulate(1280, 900, "dark");
    browser.open(page);
    goTo("entities");
    browser.await("#types", Pattern.quote(MARKUP));
    browser.await("#role", "need a token");
    browser.type("#token", "not-" + TOKEN);
    browser.await("#role", "does not accept this token");
    enterToken();
    openEntity(MARKUP);
    browser.await("#state", "Present state.*sequence number 12");
    browser.await("#timeline", "Event 12.*Event 1 ");

    assertThat(browser.text("#place h2")).isEqualTo(MARKUP + " " + MARKUP);
    assertThat(browser.text(".class").lines()).hasSize(13).containsOnly("String");
    assertThat(browser.text(".record .tag").lines()).hasSize(12).containsOnly(MARKUP);
    assertThat(browser.text("pre").lines()).hasSize(13).allMatch(it -> it.contains("<img"));
    assertThat(browser.count("main img")).isZero();
    browser.checkLayouts("entity");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void the_page_shows_the_mark_of_a_mended_entity() throws IOException {
    ShardingAdmin admin = ShardingAdmin.get(system);
    Mend mend = Mend.toEvent(MARKUP, 7);
    Mend.Plan plan =
        Waiting.untilPresent(
            "mends are possible",
            () ->
                Waiting.get(admin.planMend(mend, List.of(MARKUP), progress -> {}))
                        instanceof AdminResult.Done<Mend.Plan> done
                    ? Optional.of(done.value())
                    : Optional.empty());
    Waiting.get(admin.mend(mend, plan.versions(), progress -> {}));
    browser.emulate(1280, 900, "light");
    browser.open(page);
    enterToken();
    openEntity(MARKUP);

    browser.await("#place", "Repaired: to event 7. Its state is based on the repair at event 12");
    browser.await("#timeline", "went back to event 7.*Event 12");
    assertThat(browser.text(".event .bad").lines()).hasSize(5).containsOnly("taken back");

    browser.checkLayouts("mended");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void the_page_counts_and_lists_a_stuck_send_and_a_timer_and_shows_their_markup_as_text()
      throws IOException {
    EntityTypeKey<ActorRef<String>> type = typeKey("Sender");
    EntityTypeKey<String> neverStarted = EntityTypeKey.create(String.class, MARKUP + "!");
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(type, context -> new Markup("Sender")),
        DurableEffects.ofEvents(type, String.class, String.class)
            .on(
                String.class,
                (state, event, out) -> {
                  out.send(neverStarted, MARKUP, MARKUP);
                  out.schedule(MARKUP, Duration.ofDays(1), system.ignoreRef());
                }));
    sharding.entityRefOnce(type, MARKUP).tell(system.ignoreRef());
    browser.emulate(1280, 900, "light");
    browser.open(page);

    goTo("deliveries");
    browser.await(
        "#deliveries", "12outbox messages waiting1timers waiting1failing[1-9]\\d* soldest");
    goTo("");
    browser.await("#problems", "has been due for over 1 s");
    enterToken();
    goTo("deliveries");
    browser.await(
        "#stuck", "Outbox message to .*of Sender.*number \\d+.*Failed \\d+ time.*is not started");

    assertThat(browser.text(".delivery pre")).isEqualTo(MARKUP);
    assertThat(browser.text(".delivery bdi:not(.class)").lines())
        .hasSize(3)
        .allMatch(it -> it.contains("<img"));
    assertThat(browser.count("main img")).isZero();
    browser.checkLayouts("stuck");
    openEntity("Sender");
    browser.await("#timeline", "Outbox message to .*More outbox messages or timers wait.*Event 12");
    assertThat(browser.count("#timeline .delivery")).isEqualTo(10);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void the_page_shows_paused_calls_a_mend_and_the_long_failure_of_a_projection()
      throws IOException {
    EntityTypeKey<ActorRef<String>> type = typeKey("Payer");
    DurableCall<String, String> charge = DurableCall.of("charge", String.class, String.class);
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.serve(
        charge,
        (card, key) -> CompletableFuture.failedFuture(new IOException(MARKUP)),
        CallPolicy.backoff(Duration.ofHours(1), Duration.ofHours(1)));
    sharding.init(
        Entity.of(type, context -> new Markup("Payer")),
        DurableEffects.ofEvents(type, String.class, String.class)
            .on(String.class, (state, event, out) -> out.call("pay", charge, MARKUP)));
    sharding.entityRefOnce(type, MARKUP).tell(system.ignoreRef());
    browser.emulate(1280, 900, "light");
    browser.open(page);
    goTo("deliveries");
    browser.await("#calls", "charge11running");
    browser.await("#deliveries", "0timers waiting1failing");
    enterToken("r-" + TOKEN, "rita may read data");
    browser.await("#stuck", "Failed 1 time");
    assertThat(buttons()).doesNotContain("Try again");
    enterToken();
    browser.await("#stuck", "Failed 1 time");
    browser.enter("#stuck .retry");
    browser.await("#stuck", "The call is due now");
    Waiting.until(
        "the call has failed again",
        () -> {
          browser.click("#refresh-stuck");
          browser.await("#stuck", "Call charge|was found");
          return browser.text("#stuck");
        },
        it -> it.contains("Failed 2 times"));

    ShardingAdmin admin = ShardingAdmin.get(system);
    admin.pauseCalls("charge").toCompletableFuture().join();
    Mend mend = Mend.toEvent("Payer", 11).keepingTimers();
    Mend.Plan plan =
        Waiting.get(admin.planMend(mend, List.of(MARKUP), now -> {}))
            .match(done -> done.value(), refused -> null, unknown -> null);
    Waiting.get(admin.mend(mend, plan.versions(), now -> {}));
    Waiting.get(
        new StoredProjections(system)
            .slot("mail", "0-1023")
            .fail(new AFailureOfAProjectionWhoseNameIsFarTooLongForTheColumnOfItsState()));
    browser.await("#calls", "charge11paused");
    goTo("");
    browser.await("#findings", "calls-paused .*calls of charge are paused.*Remedy: .*resume");
    browser.checkLayouts("findings");
    browser.enter("#findings [href$=calls-paused]");
    browser.await("#manual", "findings.md#calls-paused.*Resume");
    browser.checkLayouts("manual");
    goTo("projections");
    browser.await("#workers", "failing: .*ColumnOfItsState");
    openEntity("Payer");
    browser.await("#timeline", "Call charge.*Failed 2 times.*IOException.*Repair.*Event 12");

    browser.checkLayouts("calls");
    assertThat(browser.count("main img")).isZero();
    assertThat(browser.errors()).isEmpty();
  }

  @SuppressWarnings("serial")
  private static final class AFailureOfAProjectionWhoseNameIsFarTooLongForTheColumnOfItsState
      extends RuntimeException {}

  @Test
  void the_page_lists_views_and_shows_the_markup_in_their_rows_as_text() throws IOException {
    EntityTypeKey<ActorRef<String>> type = typeKey("Viewed");
    View<String> view = View.of("marked-up", String.class);
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(type, context -> new Markup("Viewed")),
        DurableEffects.ofEvents(type, String.class, String.class)
            .view(
                view,
                (state, rows) ->
                    IntStream.range(0, 52).forEach(i -> rows.put(ViewKey.of(state, i), state))));
    sharding
        .entityRefFor(type, MARKUP)
        .<String>ask(it -> it, Program.TIMEOUT)
        .toCompletableFuture()
        .join();
    Views.get(system).whenReady(view, progress -> {}).toCompletableFuture().join();
    browser.emulate(1280, 900, "light");
    browser.open(page);

    enterToken();
    goTo("views");
    browser.await("#views", "marked-up.*Viewed.*52 rows");
    browser.enter("#views a");
    browser.await("#rows", "Next page");
    assertThat(browser.text("#rows .code").lines()).hasSize(50).containsOnly(MARKUP);
    browser.type("[name=from]", MARKUP);
    browser.type("[name=from2]", "seven");
    browser.enter("[name=from2]");
    browser.await("#rows .bad", "seven.*part 2 .* is a whole number");
    browser.type("[name=from2]", "1");
    browser.enter("[name=from2]");
    browser.await("#rows .part + .part", "^1\n.*\n50$");
    browser.click("[name=order] [value=descending]");
    browser.await("#rows .part + .part", "^51\n.*\n2$");
    browser.enter("#rows .pager a");
    browser.await("#rows .part + .part", "^1$");
    assertThat(browser.eval("location.hash").asText()).contains("from2=1", "order=descending");
    browser.enter("#rows .toggle");
    assertThat(browser.text(".opened pre")).isEqualTo(MARKUP);
    browser.checkLayouts("view");

    browser.type("#search-text", MARKUP);
    browser.enter("#search-text");
    browser.await("#found", "Entities.*no failure12 events.* UTC.*View marked-up.*There are more");
    assertThat(browser.text("#found .title bdi")).isEqualTo(MARKUP);
    assertThat(browser.count("main img")).isZero();
    browser.checkLayouts("search");
    browser.enter("#found .owner a");
    browser.await("#timeline", "Event 12");
    assertThat(browser.errors()).isEmpty();
  }

  /** Ends after its first command, and cannot replay the event that it has stored. */
  private static final class Broken extends EventSourcedBehavior<String, String, String> {
    private boolean hasCommand;

    private Broken(String id) {
      super(
          PersistenceId.of("Broken", id),
          SupervisorStrategy.restartWithBackoff(Duration.ofHours(1), Duration.ofHours(1), 0));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> {
        hasCommand = true;
        return Effect().persist(command).thenStop();
      };
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> {
        if (!hasCommand) {
          throw new IllegalStateException(event);
        }
        return event;
      };
    }
  }

  @Test
  void the_page_lists_failing_and_busy_entities_and_shows_their_ids_and_causes_as_text()
      throws IOException {
    EntityTypeKey<String> broken = EntityTypeKey.create(String.class, "Broken");
    EntityTypeKey<String> item = EntityTypeKey.create(String.class, "Item");
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(broken, it -> new Broken(it.getEntityId())));
    sharding.init(Entity.of(item, it -> Behaviors.ignore()));
    Runnable load =
        () -> {
          List.of(MARKUP, "anna", "long".repeat(30))
              .forEach(id -> sharding.entityRefFor(broken, id).tell(id));
          IntStream.range(0, 30)
              .forEach(i -> sharding.entityRefFor(item, i < 20 ? "hat" : "mask").tell(""));
        };
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO, Duration.ofMillis(200), load, system.executionContext());
    browser.emulate(1280, 900, "light");
    browser.open(page);

    browser.await("#problems", "3 of type Broken");
    assertThat(browser.text("body")).doesNotContain("anna");
    enterToken();
    goTo("entities");
    browser.click("#list-failing");
    browser.await("#failing-list", "3 cannot recover.*annaBrokenat event 1, on");
    browser.click("#list-busiest");
    browser.await("#busiest-list", "EntitieshatItem.*maskItem.*ShardsShard");
    browser.click("#failing-list .link");
    browser.await("#timeline", "Event 1 String");
    browser.await("#state .gap", "cannot recover");
    browser.back();
    browser.await("#failing-list", "anna");

    browser.type("#entity-type", "Broken");
    browser.enter("#entity-type");
    browser.await("#ids", "annacannot recover1 event");

    assertThat(browser.text("#failing-list .link").lines()).contains(MARKUP);
    assertThat(browser.text("#failing-list pre")).contains("IllegalStateException: " + MARKUP);
    assertThat(browser.text("#busiest-list .link").lines()).contains(MARKUP);
    assertThat(browser.count("main img")).isZero();
    browser.checkLayouts("reports");
    enterToken("w-" + TOKEN, "wanda may watch");
    assertThat(browser.count(".report .link, #ids a")).isZero();
    assertThat(browser.text(".report")).isEmpty();
    assertThat(browser.errors()).isEmpty();
  }

  @SuppressWarnings("unchecked")
  private static EntityTypeKey<ActorRef<String>> typeKey(String name) {
    return EntityTypeKey.create((Class<ActorRef<String>>) (Class<?>) ActorRef.class, name);
  }

  @Test
  void the_page_shows_a_projection_and_pauses_resumes_and_resets_it() throws IOException {
    ProjectionSlot slot = new StoredProjections(system).slot("mail", MARKUP);
    slot.reset(4711L).toCompletableFuture().join();
    browser.emulate(1280, 900, "light");
    browser.open(page);
    goTo("projections");
    browser.await("#projections-note", "1 worker, 0 failing");
    enterToken();
    browser.await("#workers", "mail.*" + Pattern.quote(MARKUP) + ".*stopped.*4711");
    browser.checkLayouts("projections");

    browser.click("#workers button");
    browser.await("#workers", "paused.*Resume");
    browser.click("#workers button");
    browser.await("#workers", "stopped.*Pause");
    browser.eval("(window.confirm = () => true) && true");
    browser.click("#workers button + button");
    browser.await("#workers", "stopped––");

    assertThat(slot.offset().toCompletableFuture().join()).isEmpty();
    assertThat(browser.count("main img")).isZero();
  }

  @Test
  void the_page_shows_a_failed_ask_a_backup_and_the_name_of_each_daemon_process(
      @TempDir Path backups) throws IOException {
    EntityTypeKey<String> mute = EntityTypeKey.create(String.class, "Mute");
    ReplicatedSharding.get(system).init(Entity.of(mute, context -> Behaviors.ignore()));
    for (String name : List.of("mail", "a-long-name-that-differs-only-at-its-very-end-1")) {
      ReplicatedDaemonProcess.get(system).init(String.class, name, 2, it -> Behaviors.ignore());
    }
    browser.emulate(1280, 900, "light");
    browser.open(page);
    browser.await("#verdict", "Healthy");
    browser.await("#backup", "none");

    ReplicatedSharding.get(system).entityRefFor(mute, "a").ask(it -> "", Duration.ofMillis(1));
    ShardingAdmin.get(system).backup(backups.toUri(), true, progress -> {});

    browser.await("#verdict", "^1 ask failed$");
    browser.await("#problems", "1 ask timed out.*all served now");
    browser.await("#jobs", "take a backup on .*done");
    browser.await("#backup", "\\d s ago");
    goTo("entities");
    browser.await("#types", "very-end-1 daemon2.*mail daemon2");
    assertThat(
            browser
                .eval(
                    "[...document.querySelectorAll('#types th')].some(it => it.scrollWidth >"
                        + " it.clientWidth)")
                .asBoolean())
        .as("a name is cut off")
        .isFalse();
    browser.checkLayouts("failed");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void the_page_offers_only_what_the_role_allows_and_forgets_data_when_the_token_is_revoked()
      throws IOException {
    new StoredProjections(system).slot("mail", "all").reset(1L).toCompletableFuture().join();
    browser.emulate(1280, 900, "light");
    browser.open(page);
    goTo("projections");
    browser.await("#projections-note", "1 worker");
    browser.await("#role", "need a token");
    assertThat(buttons()).isEmpty();
    browser.checkLayouts("role-none");

    enterToken("w-" + TOKEN, "wanda may watch");
    browser.await("#workers", "mail");
    assertThat(buttons()).isEmpty();
    goTo("entities");
    browser.await("#needs-role", "role read");
    assertThat(buttons()).isEmpty();
    browser.checkLayouts("role-watch");

    goTo("projections");
    enterToken("c-" + TOKEN, "carl may read data and change");
    browser.await("#workers", "mail");
    assertThat(buttons()).contains("Pause", "Reset");

    enterToken("r-" + TOKEN, "rita may read data");
    browser.await("#workers", "mail");
    assertThat(buttons()).doesNotContain("Pause", "Reset");

    openEntity(MARKUP);
    browser.await("#timeline", "Event 12");
    browser.checkLayouts("role-read");
    assertThat(browser.errors()).isEmpty();

    Files.writeString(tokens, "");
    browser.await("#role", "does not accept this token");
    assertThat(buttons()).isEmpty();
    assertThat(browser.count(".record, #state *, #place *, #workers tr")).isZero();
  }

  record Sum(long total, Map<String, List<Integer>> parts, String filling) {}

  /** Stores as many events as it is told. Its fifth state has 10 MB. */
  private static final class Adder extends EventSourcedBehavior<Integer, Integer, Sum> {
    private Adder(String id) {
      super(PersistenceId.of("Adder", id));
    }

    @Override
    public Sum emptyState() {
      return new Sum(Long.MAX_VALUE, Map.of(MARKUP, Collections.nCopies(70, 0)), "");
    }

    @Override
    public CommandHandler<Integer, Integer, Sum> commandHandler() {
      return (state, count) -> Effect().persist(Collections.nCopies(count, 1));
    }

    @Override
    public EventHandler<Sum, Integer> eventHandler() {
      return (sum, event) ->
          new Sum(
              sum.total() - event,
              sum.parts(),
              sum.total() == Long.MAX_VALUE - 4 ? "x".repeat(10 << 20) : "");
    }
  }

  @Test
  void the_keyboard_leads_through_pages_of_ids_and_of_a_million_events_to_an_earlier_state()
      throws IOException {
    EntityTypeKey<Integer> type = EntityTypeKey.create(Integer.class, "Adder");
    String id = "z/../%2F+\n\u202e&id=x#";
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(type, it -> new Adder(it.getEntityId())));
    IntStream.range(100, 155).forEach(i -> sharding.entityRefFor(type, "a" + i).tell(1));
    EntityReader reader = EntityReader.of(system, "Adder|" + id).orElseThrow();
    for (int part = 1; part <= 100; part++) {
      long wanted = part * 10_000L;
      sharding.entityRefFor(type, id).tell(10_000);
      Waiting.until(
          "the events are stored",
          () -> Waiting.get(reader.lastSequenceNr()),
          last -> last == wanted);
    }
    browser.emulate(1280, 900, "light");
    browser.open(page);
    enterToken();

    goTo("entities");
    browser.await("#types", "Adder");
    browser.enter("#types [href$=Adder]");
    browser.await("#ids a", "^a100.*a149\nNext page$");
    browser.enter("#ids .pager a");
    browser.await("#ids a", "^a150.*Previous page$");
    assertThat(browser.text("#ids tbody tr:last-child")).contains("1,000,000 events", "UTC");
    browser.checkLayouts("ids");
    browser.type("#entity-id", "z/");
    browser.enter("#entity-id");
    browser.await("#ids a", "^z/../%2F\\+.u000a.u202e&id=x#$");
    browser.enter("#ids a");
    browser.await("#state .gap", "more than 100000 events");
    browser.await("#timeline", "^Event 1,000,000.*Event 999,981");
    browser.enter("#timeline .pager a");
    browser.await("#timeline", "^Event 999,980");
    browser.type("#event-number", "5");
    browser.enter("#event-number");
    browser.await("#state .gap", "only the beginning");
    browser.await("#timeline [aria-current]", "Event 5");
    browser.checkLayouts("gap");
    browser.enter("[data-event='2'] a");

    browser.await(".diff", "^total 9223372036854775806 → 9223372036854775805$");
    assertThat(browser.text(":focus")).startsWith("Event 2");
    browser.enter("#state details details summary");
    browser.enter("#state button");
    browser.await("#state", Pattern.quote(MARKUP) + " 70 items.*69 0");
    browser.back();
    browser.await("#state", "State after event 5");
    assertThat(browser.count("main img")).isZero();
    assertThat(browser.errors()).isEmpty();
  }

  sealed interface Payment {}

  record Paid(int cents) implements Payment {}

  record Refunded(int cents) implements Payment {}

  record Order(Payment payment, @JsonProperty("@class") String seat) {}

  private static final class Refund extends EventSourcedBehavior<String, String, Order> {
    private Refund(String id) {
      super(PersistenceId.of("Order", id));
    }

    @Override
    public Order emptyState() {
      return new Order(new Paid(500), "first");
    }

    @Override
    public CommandHandler<String, String, Order> commandHandler() {
      return (state, command) -> Effect().persist(command);
    }

    @Override
    public EventHandler<Order, String> eventHandler() {
      return (state, event) -> new Order(new Refunded(500), "fi\u200brst");
    }
  }

  @Test
  void the_page_says_what_a_refund_has_changed() throws IOException {
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "Order");
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(type, it -> new Refund(it.getEntityId())));
    sharding.entityRefFor(type, "a").tell("refund");
    EntityReader reader = EntityReader.of(system, "Order|a").orElseThrow();
    Waiting.until("it is stored", () -> Waiting.get(reader.lastSequenceNr()), last -> last == 1);
    browser.open(URI.create(page + "#/entity?type=Order&id=a&event=1"));
    enterToken();
    browser.await("#state", "What changed");

    assertThat(browser.text("#state"))
        .containsPattern("payment \\S*Paid \\{cents: 500} → \\S*Refunded \\{cents: 500}")
        .contains("@class \"first\" → \"fi\\u200brst\"")
        .doesNotContain("Nothing");
  }

  private void goTo(String name) {
    browser.enter("nav [href='#/" + name + "']");
    browser.await("[data-page='" + name + "']", ".");
  }

  private void openEntity(String type) {
    goTo("entities");
    browser.type("#entity-type", type);
    browser.type("#entity-id", MARKUP);
    browser.click("#open-entity");
  }

  /** Returns the texts of the buttons that can be seen. */
  private String buttons() throws IOException {
    return browser
        .eval(
            "[...document.querySelectorAll('main button')].filter(it => it.offsetParent).map(it =>"
                + " it.textContent).join()")
        .asText();
  }

  private void enterToken() throws IOException {
    enterToken(TOKEN, "may read data and change");
  }

  private void enterToken(String token, String answer) throws IOException {
    browser.await("#role", ".");
    browser.type("#token", token);
    browser.await("#role", answer);
  }

  private URI startNodeWithMarkup() {
    String settings =
        """
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        pekko.management.http.port = 0
        troupe.sharding.shards = 3
        troupe.sharding.entities.overdue-after = 1s
        troupe.management { token = %s, named-tokens-file = "%s" }
        """
            .formatted(TOKEN, tokens);
    system =
        ActorSystem.create(
            Behaviors.empty(), "markup", ConfigFactory.load(ConfigFactory.parseString(settings)));
    EntityTypeKey<ActorRef<String>> type = typeKey(MARKUP);
    ClusterSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(type, context -> new Markup(MARKUP)));
    sharding
        .entityRefFor(type, MARKUP)
        .<String>ask(replyTo -> replyTo, Program.TIMEOUT)
        .toCompletableFuture()
        .join();
    return Browser.dashboardOf(system);
  }
}
