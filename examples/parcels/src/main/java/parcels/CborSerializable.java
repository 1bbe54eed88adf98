package parcels;

/** Marks the messages and events that Jackson serializes. */
public interface CborSerializable {}
