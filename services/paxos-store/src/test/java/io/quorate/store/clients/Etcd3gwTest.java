package io.quorate.store.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The tests that come with OpenStack's client of the JSON API pass. */
@Tag("long")
@Tag("real")
class Etcd3gwTest {
  /** They look for a server on port 2379, and use a path that etcd has dropped. */
  private static final String RUNNER =
      """
      import functools, sys, unittest, unittest.mock
      with unittest.mock.patch("urllib3.PoolManager"):
          from etcd3gw.tests import test_etcd3gw as tests
      tests.Etcd3Client = functools.partial(
          tests.Etcd3Client, host="127.0.0.1", port=int(sys.argv[1]), api_path="/v3/")
      unittest.main(tests, argv=["etcd3gw"])
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void itsOwnTestsPass() throws Exception {
    for (String module : List.of("etcd3gw", "oslotest")) {
      assumeTrue(
          Files.isDirectory(Path.of("/usr/lib/python3/dist-packages", module)),
          "python3-" + module + " is not installed");
    }
    try (Store store = Store.open(StoreConfig.temporary())) {
      int port = URI.create(store.endpoint()).getPort();
      Program tests = Program.start(folder, "/usr/bin/python3 - " + port).reading(RUNNER);

      tests.succeeds();
      assertThat(tests.errors()).containsPattern("Ran [2-9]\\d tests").endsWith("OK");
    }
  }
}
