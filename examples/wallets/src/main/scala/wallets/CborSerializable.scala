package wallets

/** Marks the classes that application.conf binds to Jackson. */
trait CborSerializable
