package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShippedRecipesTest {
  @Test
  void aWrapperGetsTheScriptsOfTheRecipeThatItRuns(@TempDir Path home) throws IOException {
    Path recipe = Files.createDirectories(home.resolve("examples/servers/shop"));
    Path flush = Files.createFile(recipe.resolve("flush"));
    Path wrapper = home.resolve("wrapper");

    Files.writeString(wrapper, "umask 077\nexec " + recipe + "/serve --verbose\n");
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
          @redis/serve --requirepass 'a&b' 2>&1 # true
          A=b exec sh '@postgresql/serve'       # true
          @mariadb/serve                        # true
          @dns/serve                            # true
          @memcached/serve                      # false
          @nats/serve                           # false
          @redis/serve --port 1 & exec shop     # false
          shop --cache @redis/serve             # false
          redis-server --unixsocket admin       # false
          """)
  void onlyAScriptDeclaresThatItsDataIsInFiles(String command, boolean declares) {
    String server = command.replace("@", Invocation.ROOT + "/examples/servers/");

    assertThat(ShippedRecipes.declaresDataInFiles(server)).isEqualTo(declares);
  }

  @Test
  void aCopyDeclaresTheSameUntilItRunsAnotherServer(@TempDir Path home) throws IOException {
    String recipe = Files.readString(Invocation.ROOT.resolve("examples/servers/redis/serve"));
    Path copy = Files.writeString(home.resolve("serve"), recipe);
    Path wrapper = Files.writeString(home.resolve("wrapper"), "umask 077\nexec " + copy + "\n");
    assertThat(ShippedRecipes.declaresDataInFiles("sh " + wrapper)).isTrue();

    Files.writeString(copy, recipe.replaceAll("(?m)^(?!#)(.*)redis-server", "$1shop"));
    assertThat(ShippedRecipes.declaresDataInFiles(copy.toString())).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"redis,flush", "postgresql,shut-down", "mariadb,shut-down"})
  void anEditedCopyGetsTheScriptOfItsRecipe(String name, String script) throws IOException {
    Path recipes = Invocation.ROOT.resolve("examples/servers");
    String text = Files.readString(recipes.resolve(name + "/serve"));

    assertThat(ShippedRecipes.fitting(recipes, text.replace("$SERVICE_PORT", "7000"), script))
        .contains(name + "/" + script);
    assertThat(ShippedRecipes.fitting(recipes, text.replaceAll("(?m)^", "# "), script)).isNull();
  }
}
