package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All of these are refused before anything is built. */
final class ServiceHostOptionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          wan-three    | --request-id=http | write memcached, dns, or OFFSET:LENGTH
          wan-three    | --request-id=0:0  | a length from 1 to 64 bytes
          wan-three    | --host-log=much   | is not a size
          wan-three    | --host-log=1KiB   | is out of range; write a size from 1MiB
          wan-three    | --save=true       | --save: needs --load
          wan-three    | --load=true       | --load: needs --save
          wan-three    | --files=.         | --files: needs --server
          wan-three    | --criu=criu       | --criu: needs --server
          wan-three    | --no-deterministic | --no-deterministic: needs --server
          wan-three    | --data-in-files   | --data-in-files: needs --server
          wan-three    | --restart-at=24:00 | is not a time of day
          wan-three    | --restart-at=03:30 | needs a --server whose data is in files
          wan-three    | --foreground      | needs a fabric on disk
          wan-three-kv | --request-id=dns  | has no service hosts
          wan-three-kv | --tcp             | has no service hosts
          """)
  void aBadOptionGetsOneLine(String fabric, String option, String words) {
    Invocation refused = Invocation.of("live", "up", fabric, option);

    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(refused.err().lines()).singleElement().asString().contains(words);
  }
}
