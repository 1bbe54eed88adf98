package io.troupe.testkit.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Other tests skip themselves by what is checked here, so this class is never skipped. */
class LoopbackAddressesTest {

  @Test
  void a_network_is_refused_exactly_if_an_address_is_missing_and_the_error_names_the_fix()
      throws IOException {
    if (canBind("127.0.0.11") && canBind("127.0.0.12")) {
      assertThat(ProxiedNetwork.whyUnavailable(2)).isEmpty();
    } else {
      assertThatThrownBy(() -> ProxiedNetwork.between(List.of("a", "b")))
          .isInstanceOf(TrialFailure.class)
          .hasMessage(ProxiedNetwork.whyUnavailable(2).orElseThrow())
          .hasMessageContainingAll("127.0.0.11 to 127.0.0.12", "ifconfig lo0 alias 127.0.0.1");
    }
  }

  @Test
  void a_number_of_nodes_that_no_network_has_is_refused() {
    assertThatIllegalArgumentException().isThrownBy(() -> ProxiedNetwork.whyUnavailable(-1));
    assertThatIllegalArgumentException().isThrownBy(() -> ProxiedNetwork.whyUnavailable(201));
  }

  private static boolean canBind(String address) throws IOException {
    try {
      new ServerSocket(0, 1, InetAddress.getByName(address)).close();
      return true;
    } catch (BindException e) {
      return false;
    }
  }
}
