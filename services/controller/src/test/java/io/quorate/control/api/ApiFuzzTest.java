package io.quorate.control.api;

import static io.quorate.control.api.ApiFixture.UNKNOWN;
import static io.quorate.control.api.ApiFixture.addresses;
import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.path;
import static io.quorate.control.api.ApiFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.control.apps.LogicalNetworks;
import io.quorate.control.resource.AttributeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends requests that follow the OpenAPI document with values from a small world, and damages some.
 * No answer may be a 500 or undocumented, a refusal changes nothing, and the records stay whole.
 */
@Tag("slow")
final class ApiFuzzTest {

  private static final int REQUESTS = Integer.getInteger("quorate.requests", 800);

  private static final List<String> HOSTILE =
      List.of(
          "null",
          "true",
          "-1",
          "0",
          "1.5",
          "1e999",
          "4294967296",
          "\"\"",
          "\" \"",
          "\"\\u0000\"",
          "\"\\udc00\"",
          "\"%s\"",
          "\"::1\"",
          "\"1.2.3.4/99\"",
          "\"255.255.255.255/32\"",
          "\"../ports\"",
          "[]",
          "[null]",
          "[[]]",
          "{}",
          "[{}]",
          "\"" + "x".repeat(300) + "\"");

  private final ApiFixture api = new ApiFixture(new LogicalNetworks());
  private final AttributeMap schemas = api.document.object("components").object("schemas");
  private RandomGenerator random = new SplittableRandom(0);

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private List<AttributeMap> stored(String collection) {
    return api.core.records().under(collection + "/").values().stream()
        .map(ApiAnswer::parse)
        .toList();
  }

  private String id(String collection) {
    List<String> keys = List.copyOf(api.core.records().under(collection + "/").keySet());
    return keys.isEmpty() ? UNKNOWN : any(keys).substring(collection.length() + 1);
  }

  private @Nullable Object value(String name, AttributeMap schema) {
    if (random.nextInt(40) == 0) {
      return JsonText.parse(any(HOSTILE));
    } else if (schema.has("$ref")) {
      return value(name, schemas.object(schema.text("$ref").replaceAll(".*/", "")));
    } else if (schema.has("anyOf") || schema.has("oneOf")) {
      return value(name, any(schema.objects(schema.has("anyOf") ? "anyOf" : "oneOf")));
    } else if (schema.has("enum") || !schema.has("type")) {
      return schema.has("enum") ? any(schema.texts("enum")) : schema.get("const");
    }
    return switch (schema.text("type")) {
      case "object" -> object(schema);
      case "array" ->
          IntStream.range(0, random.nextInt(3))
              .mapToObj(_ -> value(name, schema.object("items")))
              .toList();
      case "integer" -> schema.number("minimum") + random.nextInt(3);
      case "boolean" -> random.nextBoolean();
      case "string" -> string(name, String.valueOf(schema.get("format")));
      default -> null;
    };
  }

  private AttributeMap object(AttributeMap schema) {
    AttributeMap properties = schema.object("properties");
    AttributeMap object = new AttributeMap();
    for (String name : properties.keySet()) {
      if (schema.texts("required").contains(name) || random.nextInt(properties.size()) < 2) {
        object.put(name, value(name, properties.object(name)));
      }
    }
    return object;
  }

  private String string(String name, String format) {
    return switch (format) {
      case "uuid" ->
          id(name.replaceAll("floating_|_id|s$", "").replace("remote", "security") + "s");
      case "ipv4", "ipv4-or-cidr" -> "10.0." + random.nextInt(3) + "." + random.nextInt(8);
      case "ipv4-cidr" -> "10.0." + random.nextInt(3) + ".0/" + any(List.of(22, 28, 29));
      case "mac" -> "02:00:00:00:00:0" + random.nextInt(3);
      default -> any(List.of("default", "tcp", "icmp", "network:router_gateway", id("routers")));
    };
  }

  private String damaged(String text) {
    int at = random.nextInt(text.length() + 1);
    return random.nextInt(25) > 0
        ? text
        : text.substring(0, at)
            + any(List.of("", "%", "\"", "/", "&=", "?", "[".repeat(99)))
            + text.substring(random.nextInt(at, text.length() + 1));
  }

  private void request(String template, String method, AttributeMap operation) {
    String collection = template.replaceAll("/v2.0/([^/]*).*", "$1").replace('-', '_');
    StringBuilder target =
        new StringBuilder(template.replaceAll("\\{\\w+}", id(collection))).append('?');
    List<AttributeMap> parameters = operation.objects("parameters");
    for (AttributeMap each : parameters) {
      if (each.text("in").equals("query") && random.nextInt(parameters.size()) < 2) {
        target
            .append(each.text("name"))
            .append('=')
            .append(any(List.of("", "1", "a=b", "name", id(collection))))
            .append('&');
      }
    }
    String body =
        operation.has("requestBody")
            ? JsonText.write(
                value(
                    "",
                    operation
                        .object("requestBody")
                        .object("content")
                        .object("application/json")
                        .object("schema")))
            : "";
    long revision = api.core.revision();
    ApiAnswer answer =
        api.finish(api.start(method, damaged(target.toString()), damaged(body), null));
    if (answer.status() >= 400) {
      assertThat(api.core.revision()).as("%s %s %s", method, target, body).isEqualTo(revision);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void noRequestBreaksTheServerOrItsRecords(long seed) {
    random = new SplittableRandom(seed);
    AttributeMap outside = api.subnet("10.0.0.0/28", "'router:external':true");
    AttributeMap inside = api.subnet("10.0.1.0/28", "");
    api.router(outside, inside);
    api.create(
        "floatingip", "'floating_network_id':@,'port_id':@", networkOf(outside), api.port(inside));
    AttributeMap paths = api.document.object("paths");
    List<String> templates =
        paths.keySet().stream()
            .filter(path -> !path.matches(".*(tag|openapi|installed|changes).*"))
            .toList();

    for (int i = 0; i < REQUESTS; i++) {
      String template = any(templates);
      String method = any(List.copyOf(paths.object(template).keySet()));
      request(template, method.toUpperCase(Locale.ROOT), paths.object(template).object(method));
      if (i % 50 == 49) {
        checkRecords();
      }
    }
    String[] ports = stored("ports").stream().map(AttributeMap::id).toArray(String[]::new);
    new FakeSwitch(api, "s1", ports);
    assertThat(api.get("switches/s1/flows").is(200).objects("flows")).isNotEmpty();
    assertThat(api.succeeded)
        .contains(
            "put /v2.0/ports/{id}",
            "put /v2.0/routers/{id}/add_router_interface",
            "delete /v2.0/subnets/{id}");
  }

  private void checkRecords() {
    List<String> addresses = new ArrayList<>();
    for (AttributeMap port : stored("ports")) {
      assertExists("networks", port.get("network_id"));
      port.texts("security_groups").forEach(id -> assertExists("security_groups", id));
      port.objects("fixed_ips").forEach(each -> assertExists("subnets", each.get("subnet_id")));
      addresses(port).forEach(address -> addresses.add(port.get("network_id") + " " + address));
      addresses.add(port.get("network_id") + " " + port.get("mac_address"));
      if (port.text("device_owner").startsWith("network:")) {
        assertExists(
            port.text("device_owner").contains("router") ? "routers" : "floatingips",
            port.get("device_id"));
      }
    }
    assertThat(addresses).doesNotHaveDuplicates();
    stored("subnets").forEach(subnet -> assertExists("networks", subnet.get("network_id")));
    for (AttributeMap rule : stored("security_group_rules")) {
      assertExists("security_groups", rule.get("security_group_id"));
      assertExists("security_groups", rule.get("remote_group_id"));
    }
    for (AttributeMap floating : stored("floatingips")) {
      assertExists("routers", floating.get("router_id"));
      assertExists("ports", floating.get("port_id"));
      assertThat(addresses)
          .contains(
              floating.get("floating_network_id") + " " + floating.get("floating_ip_address"));
    }
  }

  private void assertExists(String collection, @Nullable Object id) {
    if (id != null) {
      assertThat(api.core.records().get(collection + "/" + id))
          .as("%s %s", collection, id)
          .isNotNull();
    }
  }
}
