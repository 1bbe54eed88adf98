package io.troupe.persistence.commit;

import org.junit.jupiter.api.Tag;

@Tag("ci")
class NativeEngineDamageTest extends DamageContract {
  @Override
  boolean useNative() {
    return true;
  }
}
