package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard as support uses it. Needs {@code apt install chromium chromium-driver}. */
@Tag("soak")
class DashboardSupportTest {
  private static final String READ = "the-token-for-read";
  private static final String CHANGE = "the-token-for-change";
  private static final EntityTypeKey<String> TICKET = EntityTypeKey.create(String.class, "Ticket");
  private static final Carts CARTS = new Carts();

  @AutoClose private static Browser browser;
  @AutoClose private static TestCluster cluster;
  private static ActorSystem<?> system;
  private static URI page;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    Path tokens =
        Files.writeString(
            directory.resolve("tokens"), "rita read %s\ncarl change %s\n".formatted(READ, CHANGE));
    browser = new Browser(directory);
    cluster =
        TestCluster.in(directory)
            .size(1)
            .settings(Carts.SETTINGS)
            .settings("troupe.management.named-tokens-file = \"%s\"".formatted(tokens))
            .onStart(CARTS::start)
            .start();
    system = cluster.system("node-1");
    ReplicatedSharding.get(system).init(Entity.of(TICKET, it -> new Ticket(it.getEntityId())));
    page = Browser.dashboardOf(system);
    Carts.awaitViews(system);
  }

  @BeforeEach
  void signOut() {
    browser.emulate(1280, 900, "light");
    browser.open(page.resolve("dashboard/icon.svg"));
    browser.eval("sessionStorage.clear()");
  }

  @AfterEach
  void no_script_has_failed() {
    assertThat(browser.errors()).isEmpty();
  }

  private static void open(String token, String address) {
    browser.open(URI.create(page + "#/" + address));
    browser.await("#role", "need a token");
    browser.type("#token", token);
    browser.await("#role", "may read");
  }

  private static void search(String text) {
    browser.type("#search-text", text);
    browser.enter("#search-text");
    browser.await("#found .title", "“" + text.strip() + " *”");
  }

  @Test
  void the_role_read_sees_what_an_event_has_changed_but_no_hidden_field() throws IOException {
    Carts.store(system, "paid", "create:Paula:1", "add:hat", "pay", "add:mask");
    open(READ, "entity?type=Cart&id=paid&event=4");

    browser.await(".diff", "^items.1 added \"mask\"cents 100 → 200$");
    assertThat(browser.text("#state")).contains("Paula", "***").doesNotContain("secret");
    browser.checkLayouts("read-change");
    browser.click("[data-event='3'] a");
    browser.await(".diff", "^card null → \\{owner: \"Paula\", number: \"\\*\\*\\*\"}$");

    browser.type("#token", CHANGE);
    browser.await("#state", Carts.CARD_NUMBER + ".*" + Carts.VOUCHER);
  }

  @Test
  void the_role_read_sees_a_view_in_columns_but_no_hidden_field() {
    Carts.store(system, "columns", "create:Colin:1", "add:hat", "pay");
    open(READ, "views?view=carts-by-customer&key=Colin");

    browser.await("#rows th", "cents");
    assertThat(browser.text("#rows th").lines()).contains("customer", "items", "card");
    browser.click("#rows .toggle");
    browser.await("#rows .opened", "owner \"Colin\"");
    assertThat(browser.eval("document.documentElement.outerHTML").asText())
        .doesNotContain("secret");
  }

  @Test
  void a_sign_in_lasts_for_its_tab_until_the_field_is_cleared() {
    Carts.store(system, "linked", "create:Lina:1");
    open(READ, "entities");

    browser.reload();
    browser.await("#role", "rita may read");
    browser.open(URI.create("about:blank"));
    browser.open(URI.create(page + "#/entity?type=Cart&id=linked"));
    browser.await("#state", "Lina");
    browser.inNewTab(() -> {
      browser.open(page);
      browser.await("#role", "need a token");
    });

    browser.type("#token", " ");
    browser.await("#role", "need a token");
    browser.reload();
    browser.await("#role", "need a token");
  }

  @Test
  void a_search_for_a_first_name_shows_the_failing_cart_first_and_the_view_has_its_status()
      throws IOException {
    IntStream.range(1, 25).forEach(n -> Carts.store(system, "m" + n, "create:Mona Okafor:" + n));
    Carts.store(system, "m99", "create:Mona Okafor:25", "add:hat", "pay");
    open(READ, "");

    search("Mona");
    assertThat(browser.text("#found .line").lines().toList().getFirst())
        .contains("charge fails", "m99");
    browser.checkLayouts("search-failing");
    browser.click("#found .pager a");
    browser.await("#rows .status", "(no failure\n){24}charge fails");

    search("cart|m");
    assertThat(browser.text("#found .summaries tbody tr").lines().toList().getFirst())
        .contains("charge fails", "m99");
  }

  @Test
  void a_search_forgives_case_and_spaces() {
    Carts.store(system, "Upper-1", "create:Clara Schmidt:1");
    Carts.store(system, "upper-2", "create:clara  SCHMIDT:1");
    Carts.store(system, "other", "create:Clara Schmitz:1");
    open(READ, "");

    for (String text : List.of("clara schmidt", "Clara Schmidt ", " CLARASCHMIDT")) {
      search(text);
      assertThat(browser.text("#found .owner").lines())
          .as(text)
          .containsExactlyInAnyOrder("Cart|Upper-1", "Cart|upper-2");
    }
    browser.click("#found .pager a");
    browser.await("#rows .owner", "^Cart\\|Upper-1$");
    search("UPPER-");
    assertThat(browser.text("#found .name").lines()).hasSize(2);
  }

  @Test
  void a_search_for_a_name_does_not_warn_of_a_view_whose_keys_are_numbers() {
    Carts.store(system, "quiet", "create:Quentin:1");
    open(READ, "");

    search("Quentin");

    assertThat(browser.text("#found .warn, #found .gap")).isEmpty();
  }

  @Test
  void a_call_that_has_ended_elsewhere_is_gone_after_going_back_to_an_event() {
    Carts.store(system, "retried", "create:Rosa:1", "add:hat", "pay");
    open(CHANGE, "entity?type=Cart&id=retried");
    browser.await("#timeline", "Call charge");
    browser.click("[data-event='2'] a");
    browser.await("#state", "State after event 2");

    CARTS.accept("Rosa");
    browser.click("nav [href='#/deliveries']");
    retry("retried");
    browser.back();

    browser.await("#timeline", "^Event 3");
  }

  @Test
  void a_call_that_has_ended_elsewhere_is_gone_after_a_visit_to_another_tab() {
    Carts.store(system, "tabbed", "create:Tabea:1", "pay");
    open(READ, "entity?type=Cart&id=tabbed&event=1");
    browser.await("#timeline", "Call charge");

    CARTS.accept("Tabea");
    browser.inNewTab(() -> {
      browser.open(URI.create(page + "#/deliveries"));
      browser.await("#role", "need a token");
      browser.type("#token", CHANGE);
      retry("tabbed");
    });

    browser.await("#timeline", "^Event 2");
  }

  private static void retry(String cart) {
    browser.await("#stuck", cart);
    browser.click("#stuck .delivery:has([href$=" + cart + "]) .retry");
    EntityReader reader = Carts.readerOf(system, cart);
    Waiting.until(
        "the call has ended",
        () -> Waiting.get(reader.deliveries(Optional.empty(), 1)).items().isEmpty());
  }

  @Test
  void an_element_that_leaves_the_middle_of_a_list_is_one_removal() {
    Carts.store(system, "list", "create:Lisa:1", "add:a:b:c:d:e", "remove:b");
    open(CHANGE, "entity?type=Cart&id=list&event=3");

    browser.await(".diff", "^items.1 removed \"b\"cents 500 → 400$");
    assertThat(browser.text("#state .changed")).isEqualTo("cents 400");
  }

  @Test
  void the_changes_of_two_lists_are_few_and_right() {
    browser.open(page);
    String differences =
        """
        Promise.all([import('./dashboard/json.js'), import('./dashboard/changes.js')]).then(
          ([{parse, brief}, {changes}]) => [...changes(parse(arguments[0]), parse(arguments[1]))]
            .map(it => [it.path.join('.'), ...[it.before, it.after].map(side => side && brief(side, 99))].join(':')).join(' '))
        """;
    BinaryOperator<String> of = (a, b) -> browser.eval(differences.strip(), a, b).asText();

    assertThat(of.apply("[1,2,3,4]", "[2,3,4,5]")).isEqualTo("0:1: 3::5");
    assertThat(of.apply("[1,2,3]", "[1,9,2,3]")).isEqualTo("1::9");
    assertThat(of.apply("[0,0,0,0]", "[1,0,0,1]")).isEqualTo("0:0:1 3:0:1");
    assertThat(of.apply("[1,2]", "[]")).isEqualTo("0:1: 1:2:");
    assertThat(of.apply("[1,{\"a\":1},3,4]", "[1,{\"a\":2},3]")).isEqualTo("1.a:1:2 3:4:");
    assertThat(
            of.apply(
                IntStream.range(0, 5_000).boxed().toList().toString(),
                IntStream.rangeClosed(1, 5_000).boxed().toList().toString()))
        .isEqualTo("0:0: 4999::5000");
  }

  @Test
  void a_paused_call_has_no_retry_button() {
    Carts.store(system, "paused", "create:Pia:1", "pay");
    Waiting.get(ShardingAdmin.get(system).pauseCalls("charge"));
    try {
      open(CHANGE, "deliveries");
      browser.await("#calls", "paused");
      browser.await("#stuck", "Cart\\|paused");

      assertThat(browser.text("#stuck .retry")).isEmpty();
      assertThat(browser.text("#stuck .if-paused")).contains("troupe calls resume");
    } finally {
      Waiting.get(ShardingAdmin.get(system).resumeCalls("charge"));
    }
    browser.await("#stuck .retry", "Try again");
  }

  @Test
  void the_reason_of_a_failure_is_in_words() {
    Carts.store(system, "reason", "create:Rea:1", "pay");
    open(READ, "entity?type=Cart&id=reason");

    browser.await("#timeline", "the provider answers 503");
    assertThat(browser.text("#timeline")).doesNotContain("RetryAfter", "io.troupe");
  }

  @Test
  void each_page_of_a_view_leads_back_to_the_page_before() {
    IntStream.rangeClosed(1, 101).forEach(n -> Carts.store(system, "p" + n, "create:Petra:" + n));
    open(READ, "views?view=carts-by-customer&key=Petra");
    for (String numbers : List.of("^1\n.*\n50$", "^51\n.*\n100$")) {
      browser.await("#rows .part + .part", numbers);
      browser.click("#rows .pager a:last-child");
    }
    browser.await("#rows .part + .part", "^101$");

    for (String numbers : List.of("^51\n.*\n100$", "^1\n.*\n50$")) {
      browser.await("#rows .pager", "Previous page");
      browser.click("#rows [rel=prev]");
      browser.await("#rows .part + .part", numbers);
    }
  }

  @Test
  void the_link_of_a_match_is_on_the_screen_of_a_phone() {
    Carts.store(
        system,
        "6aa940d7-5da8-3c90-9953-4b52e524aa78",
        "create:Philippa Featherstonehaugh:1",
        "pay");
    browser.emulate(360, 700, "light");
    open(READ, "");

    search("Philippa");

    String right = "document.querySelector(arguments[0]).getBoundingClientRect().right";
    assertThat(browser.eval(right, "#found .owner a").asInt()).isLessThan(360);
    assertThat(browser.eval(right, "#found .part").asInt()).isLessThan(360);
  }

  sealed interface Stage {}

  record Open(String customer, int seats) implements Stage {}

  record Sold(String customer, int seats, String code) implements Stage {
    @Override
    public String toString() {
      return "Sold[customer=%s, seats=%d]".formatted(customer, seats);
    }
  }

  /** Ends after each command, and cannot replay the event "broken". */
  private static final class Ticket extends EventSourcedBehavior<String, String, Stage> {
    private boolean hasCommand;

    private Ticket(String id) {
      super(
          PersistenceId.of(TICKET.name(), id),
          SupervisorStrategy.restartWithBackoff(Duration.ofHours(1), Duration.ofHours(1), 0));
    }

    @Override
    public Stage emptyState() {
      return new Open("Tina", 1);
    }

    @Override
    public CommandHandler<String, String, Stage> commandHandler() {
      return (_, event) -> {
        hasCommand = true;
        return Effect().persist(event).thenStop();
      };
    }

    @Override
    public EventHandler<Stage, String> eventHandler() {
      return (_, event) -> {
        if (event.equals("broken") && !hasCommand) {
          throw new IllegalStateException("unknown currency");
        }
        return new Sold("Tina", 2, "secret");
      };
    }
  }

  private static void storeTicket(String id, String event) {
    ReplicatedSharding.get(system).entityRefFor(TICKET, id).tell(event);
    EntityReader reader = EntityReader.of(system, "Ticket|" + id).orElseThrow();
    Waiting.until("the event is stored", () -> Waiting.get(reader.lastSequenceNr()) == 1);
  }

  @Test
  void a_sealed_state_shows_its_new_class_and_the_fields_that_differ() throws IOException {
    storeTicket("sealed", "sell");
    open(READ, "entity?type=Ticket&id=sealed&event=1");

    browser.await(".diff", "^class Open → Soldseats 1 → 2$");
    assertThat(browser.text("#state")).doesNotContain("secret");
    browser.checkLayouts("sealed");
  }

  @Test
  void an_entity_that_cannot_recover_comes_first_and_its_page_says_why() throws IOException {
    IntStream.range(0, 21).forEach(n -> storeTicket("t" + n, "sell"));
    storeTicket("tz", "broken");
    Waiting.until(
        "the recovery has failed",
        () -> {
          ReplicatedSharding.get(system).entityRefFor(TICKET, "tz").tell("sell");
          return !StoreMetrics.get(system).failingEntities().isEmpty();
        });
    open(READ, "");

    search("Ticket|t");
    assertThat(browser.text("#found .status")).startsWith("cannot recover");
    browser.click("#found .status a");
    browser.await("#state .gap", "cannot recover: unknown currency \\(IllegalStateException\\)");
    browser.await("#timeline", "Event 1.*broken");
    browser.checkLayouts("cannot-recover");
  }

  @Test
  void a_projection_that_fails_shows_its_event_and_how_many_wait() throws IOException {
    Carts.store(system, "projected", "create:Priya:1", "add:poison");
    Handler<EventEnvelope<String>> handler =
        Handler.fromFunction(it ->
            it.getEvent().equals("add:poison")
                ? CompletableFuture.failedFuture(new IOException("the mail server is down"))
                : CompletableFuture.completedFuture(Done.done()));
    ProjectionWorkers.get(system)
        .initBySlices(
            "mail",
            1,
            range ->
                ReplicatedProjection.atLeastOnce(
                    range.id(),
                    EventSourcedProvider.<String>eventsBySlices(
                        system, ReplicatedReadJournal.IDENTIFIER, "Cart", range.min(), range.max()),
                    () -> handler));
    open(READ, "projections");

    browser.await("#workers", "mail.*failing: IOException.*Cart\\|");
    browser.await("#workers [data-label=Waiting]", "^[1-9]");
    browser.await("#verdict", "1 worker failing");
    browser.checkLayouts("projection");
  }
}
