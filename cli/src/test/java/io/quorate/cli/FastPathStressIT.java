package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kernel feeds the hosts only what the process would have fed them. */
@Tag("long")
final class FastPathStressIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a_stalled_socket_holds_its_requests",
        "a_small_socket_holds_its_requests",
        "requests_wait_for_a_full_disk",
        "the_kernel_feeds_again_after_a_long_reply",
        "the_kernel_feeds_a_constant_id_again_after_a_long_reply",
        "the_kernel_feeds_with_a_clock_that_is_behind"
      })
  void theFastPathDoesNoWorseThanTheProcess(String name) throws IOException, InterruptedException {
    System.out.print(python(CASES.resolve("test_fast_path.py"), "FastPath.test_" + name).out());
  }
}
