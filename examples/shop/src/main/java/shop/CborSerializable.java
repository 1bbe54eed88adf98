package shop;

/** Marks the messages, events, states and rows that Jackson serializes: see application.conf. */
public interface CborSerializable {}
