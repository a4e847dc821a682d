package io.quorate.control.neutron;

import static io.quorate.control.api.ApiFixture.addresses;
import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.api.ApiAnswer;
import io.quorate.control.api.ApiFixture;
import io.quorate.control.resource.AttributeMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PortResourceTest {

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap subnet = api.subnet("10.0.0.0/29", "");
  private final AttributeMap network = networkOf(subnet);

  private ApiAnswer post(String fields, AttributeMap... resources) {
    return api.post("port", text("'network_id':@,", network) + fields, resources);
  }

  private String next() {
    return addresses(api.port(subnet)).getFirst();
  }

  @Test
  void aPortHasNeutronsDefaults() {
    AttributeMap port = api.port(subnet);

    assertThat(port.text("mac_address")).startsWith("fa:16:3e:");
    assertThat(port)
        .containsEntry("status", "DOWN")
        .containsEntry("port_security_enabled", true)
        .containsEntry("device_owner", "")
        .containsEntry("quorate:switch", null)
        .containsEntry(
            "security_groups", List.of(api.list("security_group", "name=default").getFirst().id()))
        .containsEntry(
            "fixed_ips",
            List.of(AttributeMap.of("subnet_id", subnet.id()).with("ip_address", "10.0.0.2")));
    assertThat(addresses(api.create("port", "'network_id':@", api.create("network", ""))))
        .isEmpty();
    assertThat(addresses(post("'fixed_ips':[]").is(201).object("port"))).isEmpty();
  }

  @Test
  void aFreedAddressIsTheLastToBeUsedAgain() {
    api.delete("port", api.port(subnet)).is(204);
    post("'fixed_ips':[{'ip_address':'10.0.0.4'}]").is(201);

    assertThat(List.of(next(), next(), next(), next()))
        .containsExactly("10.0.0.3", "10.0.0.5", "10.0.0.6", "10.0.0.2");
    post("'name':''").isError(409, "IpAddressGenerationFailure");

    api.create("subnet", "'network_id':@,'cidr':'9.0.0.0/24'", network);
    assertThat(next()).isEqualTo("9.0.0.2");
    post("'fixed_ips':[{'subnet_id':@}]", subnet).isError(409, "IpAddressGenerationFailure");
  }

  @Test
  void anAddressNamedLaterInTheRequestIsNotAllocated() {
    ApiAnswer answer =
        post(
            "'fixed_ips':[{'subnet_id':@},{'ip_address':'10.0.0.2'},{'subnet_id':@}]",
            subnet,
            subnet);

    assertThat(addresses(answer.is(201).object("port")))
        .containsExactly("10.0.0.3", "10.0.0.2", "10.0.0.4");
  }

  @Test
  void anUpdateKeepsTheAddressInASubnetAndFreesThoseLeftOut() {
    AttributeMap port = api.port(subnet);

    assertThat(
            addresses(
                api.update(
                    "port",
                    port,
                    "'fixed_ips':[{'subnet_id':@},{'ip_address':'10.0.0.6'}]",
                    subnet)))
        .containsExactly("10.0.0.2", "10.0.0.6");
    AttributeMap other = api.port(subnet);
    api.put("port", other, "'fixed_ips':[{'ip_address':'10.0.0.6'}]")
        .isError(409, "IpAddressAlreadyAllocated");
    assertThat(api.show("port", other)).isEqualTo(other);

    api.update("port", port, "'fixed_ips':[{'subnet_id':@}]", subnet);
    api.update("port", other, "'fixed_ips':[{'ip_address':'10.0.0.6'}]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'fixed_ips':[{'ip_address':'10.0.0.2'}] | 409 | IpAddressAlreadyAllocated
          'fixed_ips':[{'ip_address':'10.0.0.7'}] | 400 | InvalidIpForNetwork
          'fixed_ips':[{'ip_address':'10.0.0.0','subnet_id':@}] | 400 | InvalidIpForSubnet
          'fixed_ips':[{'ip_address':'10.0.0.3'},{'ip_address':'10.0.0.3'}] | 400 | InvalidInput
          'fixed_ips':[{}] | 400 | InvalidInput
          'fixed_ips':[{'ip_address':''}] | 400 | HTTPBadRequest
          'mac_address':'02:00:00:00:00:AA' | 409 | MacAddressInUse
          'mac_address':'01:00:5e:00:00:01' | 400 | HTTPBadRequest
          'mac_address':'00:00:00:00:00:00' | 400 | HTTPBadRequest
          'security_groups':[@] | 404 | SecurityGroupNotFound
          'device_owner':'network:router_interface' | 400 | InvalidInput
          'binding:vnic_type':'direct' | 400 | HTTPBadRequest
          'binding:profile':{'a':1} | 400 | HTTPBadRequest
          'allowed_address_pairs':[{'ip_address':'1.1.1.1'},{'ip_address':'1.1.1.1'}] | 400 | DuplicateAddressPairInRequest
          """)
  void aWrongPortIsRefusedAtCreationAndLater(String fields, int status, String type) {
    post("'mac_address':'02:00:00:00:00:aa'").is(201);

    post(fields, subnet).isError(status, type);
    api.put("port", post("'fixed_ips':[]").is(201).object("port"), fields, subnet)
        .isError(status, type);
  }

  @Test
  void aSubnetOfAnotherNetworkIsRefused() {
    post("'fixed_ips':[{'subnet_id':@}]", api.subnet("10.0.0.0/29", "")).isInvalid();
  }

  @Test
  void groupsAndPairsNeedPortSecurity() {
    AttributeMap port =
        post("'allowed_address_pairs':[{'ip_address':'9.1.1.1/8'}]").is(201).object("port");
    assertThat(port.objects("allowed_address_pairs"))
        .containsExactly(
            AttributeMap.of("ip_address", "9.0.0.0/8")
                .with("mac_address", port.get("mac_address")));
    String off = "'port_security_enabled':false";

    api.put("port", port, off).isError(409, "AddressPairAndPortSecurityRequired");
    api.update("port", port, "'allowed_address_pairs':null");
    api.put("port", port, off).isError(409, "PortSecurityPortHasSecurityGroup");
    api.update("port", port, off + ",'security_groups':[]");
    api.put("port", port, "'security_groups':[@]", api.create("security_group", ""))
        .isError(400, "PortSecurityAndIPRequiredForSecurityGroups");

    api.update("network", network, off);
    assertThat(api.port(subnet))
        .containsEntry("port_security_enabled", false)
        .containsEntry("security_groups", List.of());
  }

  @Test
  void requestsAtTheSameTimeShareNoAddress() {
    String body = text("{'port':{'network_id':@}}", network);
    List<CompletableFuture<ApiAnswer>> all =
        IntStream.range(0, 7).mapToObj(_ -> api.start("POST", "ports", body, null)).toList();

    assertThat(all.stream().map(each -> api.finish(each).status()))
        .containsExactly(201, 201, 201, 201, 201, 409, 409);
    assertThat(api.list("port", "").stream().map(ApiFixture::addresses))
        .hasSize(5)
        .doesNotHaveDuplicates();
  }

  @Test
  void portsComeAndGoAtTheSameTimeInAFullSubnet() {
    List<AttributeMap> ports = IntStream.range(0, 5).mapToObj(_ -> api.port(subnet)).toList();
    String body = text("{'port':{'network_id':@}}", network);
    List<CompletableFuture<ApiAnswer>> all = new ArrayList<>();
    for (AttributeMap each : ports) {
      all.add(api.start("DELETE", ApiFixture.path("port", each), "", null));
      all.add(api.start("POST", "ports", body, null));
    }

    assertThat(all.stream().map(each -> api.finish(each).status())).containsOnly(204, 201);
    assertThat(api.list("port", "").stream().map(ApiFixture::addresses))
        .hasSize(5)
        .doesNotHaveDuplicates();
  }

  @Tag("long")
  @Test
  void aThousandPortsFitInOneRequest() {
    String port = text("{'network_id':@}", networkOf(api.subnet("10.0.0.0/16", "")));

    api.call("POST", "ports", "{'ports':" + Collections.nCopies(1_000, port) + "}").is(201);
  }

  @Test
  void aBulkRequestCreatesAllOrNothing() {
    String port = text("{'network_id':@}", network);
    long revision = api.core().revision();

    api.call("POST", "ports", "{'ports':" + Collections.nCopies(6, port) + "}")
        .isError(409, "IpAddressGenerationFailure");
    assertThat(api.list("port", "")).isEmpty();

    AttributeMap answer =
        api.call("POST", "ports", "{'ports':[" + port + ",{'port':" + port + "}]}").is(201);
    assertThat(answer.objects("ports").stream().flatMap(each -> addresses(each).stream()))
        .containsExactly("10.0.0.2", "10.0.0.3");
    assertThat(api.core().revision()).isEqualTo(revision + 1);
  }
}
