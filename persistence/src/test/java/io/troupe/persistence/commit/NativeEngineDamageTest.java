package io.troupe.persistence.commit;

import org.junit.jupiter.api.Tag;

@Tag("nodes")
class NativeEngineDamageTest extends DamageContract {
  @Override
  boolean useNative() {
    return true;
  }
}
