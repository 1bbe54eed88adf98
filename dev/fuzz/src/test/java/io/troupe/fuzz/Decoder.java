package io.troupe.fuzz;

import java.io.IOException;
import java.util.List;

/** One of Troupe's decoders, as a function of bytes. It stands in the package that it tests. */
public interface Decoder {
  /** Returns inputs that are right, from which the fuzzer begins. */
  List<byte[]> seeds() throws IOException;

  /** Decodes any input that is not empty, and throws what the decoder throws. */
  void decode(byte[] input) throws IOException;

  /** Returns the exceptions by which the decoder refuses an input. */
  List<Class<? extends Exception>> declared();
}
