package io.quorate.control.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.json.JsonText;
import io.quorate.control.resource.ApiException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AccessRulesTest {

  private static Optional<AccessRules> of(String credential) {
    return AccessRules.of(
        JsonText.object(("{'application_credential':" + credential + "}").replace('\'', '"')));
  }

  private static String rule(String service, String method, String path) {
    return "{'service':'%s','method':'%s','path':'%s'}".formatted(service, method, path);
  }

  private static boolean allows(List<String> rules, String method, String path) {
    try {
      of("{'access_rules':" + rules + "}").orElseThrow().require(method, path);
      return true;
    } catch (ApiException refusal) {
      assertThat(refusal.status()).isEqualTo(401);
      return false;
    }
  }

  @Test
  void aRuleMatchesTheWholePath() {
    String cases =
        """
        true /v2.0/networks /v2.0/networks
        false /v2.0/networks /v2.0/networks/a
        false /networks /v2.0/networks
        false /v2.0/networks /v2x0/networks
        true /v2.0/networks/* /v2.0/networks/a
        false /v2.0/networks/* /v2.0/networks/
        false /v2.0/networks/* /v2.0/networks/.json
        false /v2.0/networks/* /v2.0/networks/a/tags
        true /v2.0/networks/{id}/tags /v2.0/networks/abc/tags
        false /v2.0/networks/{id}/tags /v2.0/networks//tags
        true /v2.0/security-* /v2.0/security-groups
        true /v2.0/** /v2.0/
        true /v2.0/** /v2.0/networks/a/tags
        false /v2.0/** /metrics
        true /**/tags /v2.0/ports/a/tags
        false /**/tags /v2.0/ports/a/tags/b
        """;

    for (String line : cases.lines().toList()) {
      String[] words = line.split(" ", -1);
      assertThat(allows(List.of(rule("network", "GET", words[1])), "GET", words[2]))
          .as(line)
          .isEqualTo(Boolean.parseBoolean(words[0]));
    }
  }

  @Test
  void oneRuleMustHaveTheServiceTheMethodAndThePath() {
    List<String> rules =
        List.of(
            rule("network", "GET", "/v2.0/ports"),
            rule("network", "POST", "/v2.0/networks"),
            rule("compute", "POST", "/**"));

    assertThat(allows(rules, "POST", "/v2.0/networks")).isTrue();
    assertThat(allows(rules, "POST", "/v2.0/ports")).isFalse();
  }

  @Test
  void aListWithoutARuleForNetworksAllowsNothing() {
    assertThat(allows(List.of(), "GET", "/v2.0/ports")).isFalse();
    assertThat(allows(List.of(rule("compute", "GET", "/**")), "GET", "/v2.0/ports")).isFalse();
  }

  @Test
  void aCredentialWithoutAListIsNotRestricted() {
    assertThat(of("{'id':'a'}")).isEmpty();
    assertThat(of("{'access_rules':null}")).isEmpty();
  }

  @Test
  void aRuleOfManyWildcardsIsDecided() {
    List<String> rules = List.of(rule("network", "GET", "/" + "**a".repeat(70) + "b"));

    assertThat(allows(rules, "GET", "/" + "a".repeat(500))).isFalse();
    assertThat(allows(rules, "GET", "/" + "a".repeat(500) + "b")).isTrue();
  }

  @Test
  void tooManyRulesAreRefusedByName() {
    List<String> rules = Collections.nCopies(101, rule("network", "GET", "/**"));

    assertThatThrownBy(() -> of("{'access_rules':" + rules + "}"))
        .hasMessageContaining("at most 100 access rules");
  }
}
