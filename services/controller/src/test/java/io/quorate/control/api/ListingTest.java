package io.quorate.control.api;

import static io.quorate.control.api.ApiFixture.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.resource.AttributeMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ListingTest {

  private final ApiFixture api = new ApiFixture();

  private void networks() {
    api.create("network", "'name':'a','mtu':900,'tags':['x','y']");
    api.create("network", "'name':'b','mtu':1000,'tags':['x'],'router:external':true");
    api.create("network", "'name':'c d/%','mtu':900,'description':'third'");
    api.create(
        "network",
        "'name':'e','mtu':1400,'provider:network_type':'flat','provider:physical_network':'wire'");
  }

  private static List<String> names(List<AttributeMap> resources) {
    return resources.stream().map(each -> each.text("name").substring(0, 1)).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name=a&name=b | ab
          name=a&name=b&mtu=900 | a
          name=c+d%2F%25 | c
          name=c | ''
          router%3Aexternal=True | b
          router:external=false&description= | ae
          provider:physical_network= | abc
          provider:physical_network=wire | e
          provider:network_type=gre | ''
          id=blue | ''
          mtu=1 | ''
          status=ACTIVE&tenant_id=default&is_default=False | abce
          tags=x,y | a
          tags-any=y,x | ab
          not-tags=x,y | bce
          not-tags-any=x,y | ce
          """)
  void filtersSelect(String query, String expected) {
    networks();

    assertThat(
            String.join(
                "",
                names(
                    api.list("network", query).stream()
                        .sorted(Comparator.comparing(n -> n.text("name")))
                        .toList())))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "colour=red",
    "shared=maybe",
    "mtu=x",
    "limit=-1",
    "limit=1&limit=2",
    "sort_key=name",
    "sort_key=subnets&sort_dir=asc",
    "sort_key=name&sort_dir=up",
    "name=%zz",
    "marker=a"
  })
  void aWrongQueryIsRefused(String query) {
    api.get("networks?" + query).isMalformed();
  }

  @Test
  void portsAreFoundByWhatTheirListsHold() {
    AttributeMap subnet = api.subnet("10.0.0.0/24", "");
    AttributeMap first = api.port(subnet);
    AttributeMap twin = api.port(api.subnet("10.0.0.0/24", "'project_id':'red'"));
    api.port(subnet);

    assertThat(api.list("port", "fixed_ips=ip_address%3D10.0.0.2"))
        .containsExactlyInAnyOrder(first, twin);
    assertThat(api.list("port", "fixed_ips=ip_address=10.0.0.2&fixed_ips=subnet_id=" + subnet.id()))
        .containsExactly(first);
    assertThat(api.list("port", "fixed_ips=ip_address_substr=0.0.")).hasSize(3);
    assertThat(api.list("port", "security_groups=" + twin.texts("security_groups").getFirst()))
        .containsExactly(twin);
    assertThat(api.list("port", "mac_address=" + first.text("mac_address").replace("fa", "FA")))
        .containsExactly(first);
    assertThat(api.list("port", "device_id=")).hasSize(3);
    api.get("ports?fixed_ips=10.0.0.2").isMalformed();
    api.get(path("port", twin) + "?project_id=default").isError(404, "HTTPNotFound");
  }

  @Test
  void fieldsCutTheAnswerDown() {
    AttributeMap network = api.create("network", "'name':'a'");

    assertThat(api.list("network", "fields=name&fields=colour"))
        .containsExactly(AttributeMap.of("name", "a"));
    assertThat(api.get(path("network", network) + ".json?fields=mtu").is(200).object("network"))
        .containsOnlyKeys("mtu");
  }

  @Test
  void sortingIsByValueAndThenByTheNextKey() {
    networks();

    assertThat(names(api.list("network", "sort_key=mtu&sort_dir=asc&sort_key=name&sort_dir=desc")))
        .containsExactly("c", "a", "b", "e");
  }

  private static Optional<String> link(AttributeMap page, String relation) {
    return page.objects("networks_links").stream()
        .filter(link -> link.text("rel").equals(relation))
        .map(link -> link.text("href").replace("http://localhost", ""))
        .findFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "fields=name,1",
    "sort_key=mtu&sort_dir=desc,1",
    "name=a&name=c+d%2F%25&name=e,2",
    "shared=0,2",
    "shared=0,3"
  })
  void linksLeadThroughAllPagesAndBack(String query, int limit) {
    networks();
    List<AttributeMap> all = api.list("network", query);
    AttributeMap page = api.get("networks?limit=" + limit + "&" + query).is(200);
    List<AttributeMap> forwards = new ArrayList<>(page.objects("networks"));
    while (link(page, "next").isPresent()) {
      page = api.get(link(page, "next").orElseThrow()).is(200);
      forwards.addAll(page.objects("networks"));
    }
    List<AttributeMap> backwards = new ArrayList<>(page.objects("networks"));
    while (link(page, "previous").isPresent()) {
      page = api.get(link(page, "previous").orElseThrow()).is(200);
      backwards.addAll(0, page.objects("networks"));
    }

    assertThat(forwards).hasSizeGreaterThan(limit).isEqualTo(all).isEqualTo(backwards);
  }

  @Test
  void aClientThatDeletesWhatItListsGetsTheNextPage() {
    networks();
    List<AttributeMap> all = api.list("network", "");
    api.delete("network", all.get(1)).is(204);

    assertThat(api.list("network", "limit=2&marker=" + all.get(1).id()))
        .isEqualTo(all.subList(2, 4));
  }
}
