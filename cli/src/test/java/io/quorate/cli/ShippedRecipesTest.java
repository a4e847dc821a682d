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
  @CsvSource({"redis,flush", "postgresql,shut-down", "mariadb,shut-down"})
  void anEditedCopyGetsTheScriptOfItsRecipe(String name, String script) throws IOException {
    Path recipes = Invocation.ROOT.resolve("examples/servers");
    String text = Files.readString(recipes.resolve(name + "/serve"));

    assertThat(ShippedRecipes.fitting(recipes, text.replace("$SERVICE_PORT", "7000"), script))
        .contains(name + "/" + script);
    assertThat(ShippedRecipes.fitting(recipes, text.replaceAll("(?m)^", "# "), script)).isNull();
  }
}
