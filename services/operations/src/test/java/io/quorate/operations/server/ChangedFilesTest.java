package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operations.recipe.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changed files refuse the start of a server that cannot restart from its files. */
final class ChangedFilesTest {
  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop @/shop.conf              | @/shop.conf            | true
          shop --config=shop.conf       | @/shop.conf            | true
          shop -cshop.conf              | @/shop.conf            | true
          shop $SETTINGS                | @/shop.conf            | true
          shop current.conf             | @/shop.conf            | true
          shop deleted.conf             | @/deleted.conf         | true
          shop shop.conf                | @/users.conf           | true
          shop shop.conf                | @/conf.d/tls.conf      | true
          shop -d conf.d                | @/conf.d/tls.conf      | true
          cd / && @/serve               | @/serve                | true
          cd / && @/serve               | @/users.conf           | true
          python3 shop.py               | @/secrets.py           | true
          shop --users /etc/passwd      | /etc/passwd            | true
          shop shop.conf                | /etc/passwd            | false
          shop shop.conf                | /etc/hosts             | false
          cd /etc && @/serve            | /etc/group             | false
          shop --root / --plugins /usr/lib | /usr/lib/libc.so.6  | false
          sh serve                      | /usr/bin/sh            | false
          shop shop.conf                | @/notes.txt            | false
          """)
  void onlyWhatTheUserHasNamedCounts(String command, String changed, boolean counts)
      throws IOException {
    Files.writeString(
        home.resolve("shop.conf"),
        "# The user is in /etc/passwd.\ninclude users.conf\ninclude conf.d/*.conf\n");
    Files.createSymbolicLink(home.resolve("current.conf"), Path.of("shop.conf"));
    Files.writeString(home.resolve("shop.py"), "import secrets\n");
    Files.writeString(home.resolve("serve"), "#!/bin/sh\nexec shop \"${0%/*}/shop.conf\"\n");
    ServerCommand server =
        new ServerCommand(command.replace("@", "" + home), home, Map.of("SETTINGS", "shop.conf"));
    ChangedFiles files = new ChangedFiles(List.of(Path.of(changed.replace("@", "" + home))));

    assertThat(files.namedBy(server).paths()).hasSize(counts ? 1 : 0);
  }
}
