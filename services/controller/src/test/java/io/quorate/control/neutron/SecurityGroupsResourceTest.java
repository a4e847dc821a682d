package io.quorate.control.neutron;

import static io.quorate.control.api.ApiFixture.path;
import static io.quorate.control.api.ApiFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.api.ApiAnswer;
import io.quorate.control.api.ApiFixture;
import io.quorate.control.resource.AttributeMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SecurityGroupsResourceTest {

  private static final String GROUP = "security_group";
  private static final String RULE = "security_group_rule";

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap group = api.create(GROUP, "'name':'web'");

  private ApiAnswer ingress(String fields, AttributeMap... resources) {
    return api.post(
        RULE, text("'security_group_id':@,'direction':'ingress',", group) + fields, resources);
  }

  private List<String> rules(AttributeMap of) {
    return rules(of, "IPv4");
  }

  private List<String> rules(AttributeMap of, String ethertype) {
    return api.show(GROUP, of).objects("security_group_rules").stream()
        .filter(rule -> rule.text("ethertype").equals(ethertype))
        .map(rule ->
            rule.get("direction") + " " + rule.get("protocol") + " " + rule.get("remote_group_id"))
        .toList();
  }

  @Test
  void eachProjectHasADefaultGroupThatAdmitsItsOwnMembers() {
    AttributeMap port = api.port(api.subnet("10.0.0.0/24", "'project_id':'red'"));
    AttributeMap red = api.list(GROUP, "project_id=red").getFirst();

    assertThat(port.texts("security_groups")).containsExactly(red.id());
    assertThat(rules(red))
        .containsExactlyInAnyOrder("egress null null", "ingress null " + red.id());
    assertThat(rules(group)).containsExactly("egress null null");
    assertThat(rules(red, "IPv6")).containsExactlyInAnyOrderElementsOf(rules(red));
    assertThat(rules(group, "IPv6")).isEqualTo(rules(group));
    assertThat(api.list(GROUP, "name=default")).hasSize(2);
    assertThat(new ApiFixture().list(GROUP, "name=default")).hasSize(1);
  }

  @Test
  void theDefaultGroupKeepsItsName() {
    AttributeMap first = api.list(GROUP, "name=default").getFirst();

    api.post(GROUP, "'name':'Default'").isError(409, "SecurityGroupDefaultAlreadyExists");
    api.put(GROUP, group, "'name':'default'").isError(409, "SecurityGroupDefaultAlreadyExists");
    api.put(GROUP, first, "'name':'other'").isError(409, "SecurityGroupCannotUpdateDefault");
    api.delete(GROUP, first).isError(409, "SecurityGroupCannotRemoveDefault");
    api.update(GROUP, first, "'name':'default','description':''");
  }

  @Test
  void aGroupWithoutPortsGoesWithAllRulesThatNameIt() {
    AttributeMap other = api.create(GROUP, "");
    ingress("'remote_group_id':@", other).is(201);
    AttributeMap port =
        api.create(
            "port",
            "'network_id':@,'security_groups':[@,@]",
            api.create("network", ""),
            other,
            other);
    assertThat(port.texts("security_groups")).hasSize(1);
    api.delete(GROUP, other).isError(409, "SecurityGroupInUse");

    api.delete("port", port).is(204);
    api.delete(GROUP, other).is(204);
    assertThat(rules(group)).containsExactly("egress null null");
    assertThat(api.show(GROUP, group)).containsEntry("revision_number", 3L);
    assertThat(api.list(RULE, "security_group_id=" + other.id())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'protocol':'TCP' | 'protocol':6
          'protocol':'udp' | 'protocol':'17','port_range_min':1,'port_range_max':65535
          'protocol':null | 'remote_ip_prefix':'0.0.0.0/0','description':'other'
          'remote_ip_prefix':'10.0.0.1' | 'remote_ip_prefix':'10.0.0.1/32'
          'remote_ip_prefix':'10.0.0.1/8' | 'remote_ip_prefix':'10.0.0.0/8'
          """)
  void aRuleWithTheSameMeaningExistsAlready(String first, String second) {
    String id = ingress(first).is(201).object(RULE).id();

    assertThat(ingress(second).isError(409, "SecurityGroupRuleExists")).contains(id);
  }

  @Test
  void icmpTypeZeroAndCodeZeroAreValues() {
    ingress("'protocol':'icmp'").is(201);
    ingress("'protocol':'icmp','port_range_min':0").is(201);
    ingress("'protocol':'icmp','port_range_min':0,'port_range_max':0").is(201);
    ingress("'protocol':'icmp','port_range_min':8,'port_range_max':0").is(201);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'protocol':'tcp','port_range_min':70000,'port_range_max':70000 | SecurityGroupInvalidPortValue
          'protocol':'tcp','port_range_min':0,'port_range_max':9 | SecurityGroupInvalidPortValue
          'protocol':'tcp','port_range_min':9,'port_range_max':8 | SecurityGroupInvalidPortRange
          'protocol':'tcp','port_range_min':9 | SecurityGroupInvalidPortRange
          'port_range_min':9,'port_range_max':9 | SecurityGroupProtocolRequiredWithPorts
          'protocol':'gre','port_range_min':9,'port_range_max':9 | SecurityGroupInvalidProtocolForPort
          'protocol':'icmp','port_range_max':0 | SecurityGroupMissingIcmpType
          'protocol':'icmp','port_range_min':256 | SecurityGroupInvalidIcmpValue
          'protocol':256 | SecurityGroupRuleInvalidProtocol
          'protocol':'ipv6-icmp' | SecurityGroupEthertypeConflictWithProtocol
          'remote_group_id':@,'remote_ip_prefix':'9.0.0.0/8' | SecurityGroupMultipleRemoteEntites
          'ethertype':'IPv6','remote_ip_prefix':'10.0.0.0/8' | SecurityGroupRuleParameterConflict
          'ethertype':'IPv6','remote_ip_prefix':'fd00::/129' | HTTPBadRequest
          'ethertype':'IPv6','remote_ip_prefix':'fe80::1%eth0' | HTTPBadRequest
          'remote_ip_prefix':'::/0' | SecurityGroupRuleParameterConflict
          """)
  void aWrongRuleIsRefused(String fields, String type) {
    ingress(fields, group).isError(400, type);
  }

  @Test
  void aRuleForIpv6IsKeptInNeutronsFormBesideItsTwinForIpv4() {
    String ssh = "'protocol':'tcp','port_range_min':22,'port_range_max':22";
    ingress(ssh).is(201);
    ingress(ssh + ",'ethertype':'ipv6'").is(201);
    ingress(ssh + ",'ethertype':'IPv6','remote_ip_prefix':'::/0'")
        .isError(409, "SecurityGroupRuleExists");

    assertThat(
            ingress(
                    "'ethertype':'IPv6','protocol':'icmp','port_range_min':128,'remote_ip_prefix':'2001:DB8:0:00ff::1/60'")
                .is(201)
                .object(RULE))
        .containsEntry("protocol", "ipv6-icmp")
        .containsEntry("remote_ip_prefix", "2001:db8:0:f0::/60");
  }

  @Test
  void rulesAddedAtTheSameTimeAllArriveOnce() {
    String rule =
        text(
            "{'security_group_rule':{'security_group_id':@,'direction':'ingress','protocol':N}}",
            group);
    List<CompletableFuture<ApiAnswer>> all =
        IntStream.of(1, 2, 3, 2)
            .mapToObj(n -> api.start("POST", path(RULE), rule.replace("N", "" + n), null))
            .toList();

    assertThat(all.stream().map(each -> api.finish(each).status()))
        .containsExactly(201, 201, 201, 409);
    assertThat(rules(group)).hasSize(4);
    api.post(RULE, "'security_group_id':@,'direction':'egress'", group)
        .isError(409, "SecurityGroupRuleExists");
  }

  @Test
  void rulesWithRemoteGroupsAreLimitedToWhatOneFlowCanName() {
    String rule =
        text("{'security_group_id':@,'remote_group_id':@,'direction':'ingress',", group, group)
            + "'protocol':'tcp','port_range_min':1,'port_range_max':%d}";
    List<String> rules = IntStream.rangeClosed(1, 501).mapToObj(rule::formatted).toList();
    api.call("POST", path(RULE), "{'security_group_rules':" + rules + "}")
        .isError(409, "OverQuota");
  }
}
