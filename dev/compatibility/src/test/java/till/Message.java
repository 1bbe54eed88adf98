package till;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.apache.pekko.actor.typed.ActorRef;

/** All that is sent or stored. The names in JSON stay when a class is renamed. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
  @Type(name = "pay", value = Message.Pay.class),
  @Type(name = "receipt", value = Message.Receipt.class),
  @Type(name = "credit", value = Message.Credit.class),
  @Type(name = "clear", value = Message.Clear.class),
  @Type(name = "count", value = Message.Count.class),
  @Type(name = "get", value = Message.Get.class),
  @Type(name = "paid", value = Message.Paid.class)
})
public interface Message {
  record Pay(String to, long cents, String memo, ActorRef<Receipt> replyTo) implements Message {}

  /** Has the number of the payment's event. */
  record Receipt(long number) implements Message {}

  /** Is sent to the receiver of a payment, and is that receiver's event. */
  record Credit(long cents, String memo) implements Message {}

  /** Is the timer that adds a credit to the balance, and its event. */
  record Clear(long cents, String memo) implements Message {}

  /** Adds to a total. */
  record Count(long cents, String memo, ActorRef<Long> replyTo) implements Message {}

  record Get(ActorRef<Long> replyTo) implements Message {}

  record Paid(String to, long cents) implements Message {}
}
