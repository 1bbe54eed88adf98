package io.troupe.app.bank;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.app.bank.AccountEvent.Delivered;
import io.troupe.app.bank.AccountEvent.Deposited;
import io.troupe.app.bank.AccountEvent.Withdrawn;
import io.troupe.rig.samples.EventScript;
import io.troupe.testkit.multijvm.Waiting;
import java.util.HexFormat;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Accounts that an earlier release has stored, with its book of ids and its outbox. */
@Tag("ci")
class OldAccountsTest {
  private static final int JACKSON_CBOR = 33;

  /** The bytes that release 2c5f7b03 makes of anna's state after her first four events. */
  private static final String SNAPSHOT =
      "bf6762616c616e6365184667656e7472696573bf626431bf62746f6066616d6f756e741864ff627431bf62746f"
          + "6362656e66616d6f756e740aff627432bf62746f6362656e66616d6f756e7414ffff68756e646572776179"
          + "bf627432bf62746f6362656e66616d6f756e7414ffffff";

  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.load(
              ConfigFactory.parseString(
                  """
                  pekko.persistence.journal.plugin = troupe.sharding.journal
                  pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
                  troupe.sharding.shards = 2
                  troupe.management.server = off
                  """)));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void transfers_in_the_old_outbox_arrive_once_and_old_ids_do_not_count_again() {
    store(
        "anna",
        new Deposited("d1", 100),
        new Withdrawn("t1", "ben", 10),
        new Delivered("t1"),
        new Withdrawn("t2", "ben", 20),
        new Withdrawn("t3", "ben", 30));
    store("ben", new Deposited("anna/t1", 10), new Deposited("anna/t3", 30));
    Bank bank = Bank.start(kit.system(), "node");

    // Ben lacks t2. He has t3, but anna has not heard of that.
    Waiting.untilAsserted(() -> assertThat(Waiting.get(bank.balance("anna")).underway()).isZero());
    assertThat(Waiting.get(bank.balance("ben")).balance()).isEqualTo(60);

    assertThat(Waiting.get(bank.deposit("anna", "d1", 100))).isEqualTo(Receipt.DONE);
    assertThat(Waiting.get(bank.transfer("anna", "t2", "ben", 20))).isEqualTo(Receipt.DONE);
    assertThat(Waiting.get(bank.transfer("anna", "t3", "ben", 30))).isEqualTo(Receipt.DONE);
    assertThat(Waiting.get(bank.transfer("anna", "t1", "ben", 11)).refusal()).contains("id t1");
    assertThat(Waiting.get(bank.transfer("anna", "new", "ben", 1))).isEqualTo(Receipt.DONE);

    assertThat(Waiting.get(bank.balance("anna")).balance()).isEqualTo(39);
    assertThat(Waiting.get(bank.balance("ben")).balance()).isEqualTo(61);
  }

  /** The state is always the one in {@link #SNAPSHOT}, and is saved after the fourth event. */
  private void store(String account, AccountEvent... events) {
    Book saved =
        (Book)
            SerializationExtension.get(kit.system())
                .deserialize(
                    HexFormat.of().parseHex(SNAPSHOT), JACKSON_CBOR, "io.troupe.app.bank.Book")
                .get();
    TestProbe<AccountEvent> stored = kit.createTestProbe();
    ActorRef<AccountEvent> writer =
        kit.spawn(
            EventScript.<AccountEvent, AccountEvent, Book>from(saved)
                .onCommand((effect, book, event) ->
                    effect.persist(event).thenReply(stored.ref(), it -> event))
                .snapshotWhen((event, sequenceNr) -> sequenceNr == 4)
                .storedAs(Account.persistenceId(account)));
    List.of(events).forEach(writer::tell);
    stored.receiveSeveralMessages(events.length, PATIENCE);
    kit.stop(writer, PATIENCE);
  }
}
