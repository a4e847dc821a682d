package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operations.recipe.Recipe;
import io.quorate.operations.recipe.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShippedRecipesTest {
  private static final Path RECIPES = Invocation.ROOT.resolve("examples/servers");

  @TempDir private Path home;

  @Test
  void aWrapperGetsTheScriptsOfTheRecipeThatItRuns() throws IOException {
    Path recipe = Files.createDirectories(home.resolve("shop"));
    Files.writeString(recipe.resolve("serve"), "exec shop\n");
    Path flush = Files.createFile(recipe.resolve("flush"));
    Path wrapper = home.resolve("wrapper");

    Files.writeString(wrapper, "umask 077\nexec \"$(dirname \"$0\")/shop/serve\" --verbose\n");
    assertThat(ShippedRecipes.beside("sh " + wrapper, "flush")).contains(flush.toString());
    assertThat(ShippedRecipes.beside("sh " + wrapper, "shut-down")).isNull();

    Files.writeString(wrapper, "# Adapted from " + recipe + "/serve\nexec another-server\n");
    assertThat(ShippedRecipes.beside("sh " + wrapper, "flush")).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      textBlock =
          """
          @redis/serve --requirepass 'a&b' 2>&1      # true
          A=b exec sh '@postgresql/serve'            # true
          @mariadb/serve                             # true
          @dns/serve                                 # true
          @dhcp/serve                                # true
          @nginx/serve                               # true
          @radius/serve                              # true
          cd @redis && ./serve                       # true
          cd @; umask 077; cd redis; exec sh serve   # true
          (cd "@redis" && nice -n 5 ./serve >log)    # true
          sh -c 'cd @redis && ./serve'               # true
          env -C @redis ./serve                      # true
          at=@redis; "$at"/serve                     # true
          PATH=@redis:$PATH serve                    # true
          . /etc/shop && exec @redis/serve           # true
          mkdir -p /srv/shop && @redis/serve         # true
          cd @memcached && ./serve                   # false
          @nats/serve                                # false
          @redis/serve --port 1 & exec shop          # false
          shop & @redis/serve                        # false
          shop --daemon; @redis/serve                # false
          /bin/true; exec @redis/serve               # false
          shop --cache @redis/serve                  # false
          cd @redis && shop                          # false
          redis-server --unixsocket admin            # false
          """)
  void onlyTheWholeServerDeclaresThatItsDataIsInFiles(String command, boolean declares) {
    String server = command.replace("@", RECIPES + "/");

    assertThat(ShippedRecipes.declaresDataInFiles(server)).isEqualTo(declares);
  }

  @ParameterizedTest
  @CsvSource({
    "export PORT=1; mkdir -p /srv/shop, true, true",
    "off () { hash -r; }; off; if [ -n $A ]; then export B=1; fi, true, true",
    "case $A in CYGWIN*|MSYS*) B=1;; esac, true, true",
    "if true; then /opt/shop --daemon; fi, false, true",
    "setsid shop, false, true",
    "/opt/shop &, false, false"
  })
  void aFileThatIsReadWithADotMayStartASecondServer(
      String text, boolean inCommand, boolean inWrapper) throws IOException {
    Path file = Files.writeString(home.resolve("settings"), text);
    String command = ". %s && exec %s/redis/serve".formatted(file, RECIPES);
    Path wrapper = Files.writeString(home.resolve("wrapper"), command);

    assertThat(ShippedRecipes.declaresDataInFiles(command)).isEqualTo(inCommand);
    assertThat(ShippedRecipes.declaresDataInFiles("sh " + wrapper)).isEqualTo(inWrapper);
  }

  @Test
  void aCopyDeclaresTheSameUntilItRunsAnotherServer() throws IOException {
    String recipe = Files.readString(RECIPES.resolve("redis/serve"));
    Path copy = Files.writeString(home.resolve("serve"), recipe);
    Path wrapper = Files.writeString(home.resolve("wrapper"), "mkdir /tmp/a\nexec " + copy + "\n");
    assertThat(ShippedRecipes.declaresDataInFiles("sh " + wrapper)).isTrue();

    Files.writeString(copy, recipe.replaceAll("(?m)^(?!#)(.*)redis-server", "$1shop"));
    assertThat(ShippedRecipes.declaresDataInFiles(copy.toString())).isFalse();
  }

  /** The last two rows have the declarations of release 0.9.0. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          redis, flush, redis-server
          postgresql, shut-down, postgres
          mariadb, shut-down, mariadbd
          redis, flush, redis-server .*--unixsocket admin
          postgresql, shut-down, /postgres"? -D
          """)
  void anEditedCopyGetsTheScriptOfItsRecipe(String name, String script, String declared)
      throws IOException {
    Files.writeString(
        home.resolve("my-server"),
        Files.readString(RECIPES.resolve(name + "/serve"))
            .replace("$SERVICE_PORT", "7000")
            .replaceFirst("(?<=Declares: data-in-files ).*", declared));
    Recipe copy = Recipe.allOf(ServerCommand.here("cd " + home + " && ./my-server")).getFirst();

    assertThat(copy.hasDataInFiles()).isTrue();
    assertThat(copy.beside(script, RECIPES)).contains(RECIPES.resolve(name).resolve(script));
  }

  /** A command that the shell would reject must get the shell's own message. */
  @Test
  void anyBeginningOfACommandCanBeFollowed() {
    String command = "a='b' \"$(c \"${d:-`e`}\" '\\')\" 2>&1 <f | sh -c \\\n\"cd ~/$1\" & . $((1))";

    for (int end = 0; end <= command.length(); end++) {
      assertThat(ShippedRecipes.declaresDataInFiles(command.substring(0, end))).isFalse();
    }
  }
}
