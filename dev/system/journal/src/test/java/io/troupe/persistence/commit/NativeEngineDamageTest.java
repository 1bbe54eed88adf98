package io.troupe.persistence.commit;

class NativeEngineDamageTest extends DamageContract {
  @Override
  boolean useNative() {
    return true;
  }
}
