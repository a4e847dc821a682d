package io.quorate.control.neutron;

import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.neutron.NeutronModule.FLOATING_IPS;
import static io.quorate.control.neutron.NeutronModule.NETWORKS;
import static io.quorate.control.neutron.NeutronModule.PORTS;
import static io.quorate.control.neutron.NeutronModule.ROUTERS;
import static io.quorate.control.neutron.NeutronModule.SECURITY_GROUPS;
import static io.quorate.control.neutron.NeutronModule.SUBNETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.api.ApiFixture;
import io.quorate.control.records.Edit;
import io.quorate.control.resource.AttributeMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts what transactions read: each lookup, and each key of a range that they ask for. */
@Tag("slow")
final class ChangeCostTest {

  private final ApiFixture api = new ApiFixture();

  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  private static final class CountingEdit implements Edit {
    private final Edit edit;
    private long reads;

    CountingEdit(Edit edit) {
      this.edit = edit;
    }

    @Override
    public @Nullable String get(String key) {
      reads++;
      return edit.get(key);
    }

    @Override
    public SortedMap<String, String> under(String prefix) {
      reads += 1 + edit.under(prefix).size();
      return edit.under(prefix);
    }

    @Override
    public void put(String key, Object fields) {
      edit.put(key, fields);
    }

    @Override
    public void remove(String key) {
      edit.remove(key);
    }

    @Override
    public RandomGenerator random() {
      return edit.random();
    }

    @Override
    public long nowMs() {
      return edit.nowMs();
    }
  }

  private long reads(int times, Consumer<Edit> change) {
    return api.finish(
        api.core()
            .transact(edit -> {
              CountingEdit counting = new CountingEdit(edit);
              IntStream.range(0, times).forEach(_ -> change.accept(counting));
              return counting.reads;
            }));
  }

  /** Creates one of everything. */
  private static void tenant(Edit edit, String outside) {
    String network = NETWORKS.create(edit, Map.of()).id();
    String subnet = SUBNETS.create(edit, Map.of("network_id", network, "cidr", "10.0.0.0/24")).id();
    SECURITY_GROUPS.delete(edit, SECURITY_GROUPS.create(edit, Map.of()).id());
    PORTS.delete(edit, PORTS.create(edit, Map.of("network_id", network)).id());
    String port = PORTS.create(edit, Map.of("network_id", network)).id();
    AttributeMap router =
        ROUTERS.create(edit, Map.of("external_gateway_info", Map.of("network_id", outside)));
    ROUTERS
        .actions()
        .getFirst()
        .handler()
        .apply(edit, router, AttributeMap.of("subnet_id", subnet));
    FLOATING_IPS.create(edit, Map.of("floating_network_id", outside, "port_id", port));
  }

  @Tag("long")
  @Test
  void aTenantCostsTheSameAmongTenTimesAsMany() {
    String outside = api.subnet("100.64.0.0/16", "'router:external':true").text("network_id");
    Consumer<Edit> tenant = edit -> tenant(edit, outside);
    reads(10, tenant);
    long amongFew = reads(1, tenant);
    reads(100, tenant);

    assertThat(reads(1, tenant)).isEqualTo(amongFew);
  }

  @Tag("long")
  @Test
  void anAddressCostsTheSameAfterThousandsAndBesideAFullSubnet() {
    AttributeMap network = networkOf(api.subnet("10.0.0.0/24", ""));
    api.create("subnet", "'network_id':@,'cidr':'10.1.0.0/16'", network);
    Consumer<Edit> port = edit -> PORTS.create(edit, Map.of("network_id", network.id()));
    long first = reads(1, port);
    reads(1_000, port);
    reads(1_000, port);

    assertThat(reads(1, port)).isEqualTo(first);
  }
}
