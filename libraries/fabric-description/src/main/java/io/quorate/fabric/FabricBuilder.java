package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.ProgramLine;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.pipeline.PipelineSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fabric in code: {@link Fabric#builder}.
 *
 * <pre>{@code
 * Fabric small =
 *     Fabric.builder("small")
 *         .switches("WAN0", "S1", "S2", "S3")
 *         .clients("WAN0", "c1", "c2")
 *         .serviceHosts("S1", "h1", "h2")
 *         .link("WAN0", "S1", link -> link.latency(Duration.ofMillis(2)))
 *         .link("S1", "S2")
 *         .link("S2", "S3")
 *         .group("S1", "S2", "S3")
 *         .build();
 * }</pre>
 *
 * <p>The builder has the keys, defaults and checks of a fabric file: see {@code
 * docs/reference/keys.md} for them. {@link FabricFile#write} makes the file. If a setting is given
 * twice, the last value counts.
 */
public final class FabricBuilder extends Draft {

  private final List<Entry> switches = new ArrayList<>();
  private final List<Entry> hosts = new ArrayList<>();
  private final List<Entry> links = new ArrayList<>();
  private final List<Entry> flows = new ArrayList<>();
  private final List<Entry> expect = new ArrayList<>();
  private final List<PaxosGroupBuilder> groups = new ArrayList<>();
  private @Nullable PipelineSource pipeline;

  FabricBuilder(String name) {
    put("fabric", name);
  }

  /** Largest Ethernet payload on any link. */
  public FabricBuilder mtuBytes(int bytes) {
    put("mtu", bytes);
    return this;
  }

  /** Adds switches, whose ports are numbered in the order of their links. */
  public FabricBuilder switches(String... names) {
    ProgramLine here = here();
    for (String name : names) {
      switches.add(here.text(name));
    }
    return this;
  }

  /** Adds a switch with explicit port numbers and names. */
  public FabricBuilder switchWithPorts(String name, Switch.Port... ports) {
    ProgramLine here = here();
    List<Entry.Keyed> numbers = new ArrayList<>();
    for (Switch.Port port : ports) {
      SequencedMap<String, Entry> ends = new LinkedHashMap<>();
      ends.put("to", here.text(port.peer()));
      if (!port.name().equals(port.peer())) {
        ends.put("name", here.text(port.name()));
      }
      if (port.tunnel() != null) {
        SequencedMap<String, Entry> vxlan = new LinkedHashMap<>();
        VxlanFields.of(port.tunnel()).forEach((key, value) -> vxlan.put(key, here.text(value)));
        ends.put(VxlanFields.KEY, here.table(vxlan));
      }
      Entry number = here.text(Integer.toString(port.number()));
      numbers.add(new Entry.Keyed(number, here.table(ends)));
    }
    SequencedMap<String, Entry> fields = new LinkedHashMap<>();
    fields.put("name", here.text(name));
    fields.put("ports", here.table(numbers));
    switches.add(here.table(fields));
    return this;
  }

  /** Adds clients to a switch outside the Paxos groups. */
  public FabricBuilder clients(String on, String... names) {
    return addHosts("clients", on, names);
  }

  /** Adds a client with its own settings. */
  public FabricBuilder client(String on, String name, Consumer<HostBuilder> more) {
    return host(new HostBuilder(on, "client", name), more);
  }

  /** Adds hosts that run the replicated service to a member of a Paxos group. */
  public FabricBuilder serviceHosts(String on, String... names) {
    return addHosts("service-hosts", on, names);
  }

  /** Adds a service host with its own settings. */
  public FabricBuilder serviceHost(String on, String name, Consumer<HostBuilder> more) {
    return host(new HostBuilder(on, "service-host", name), more);
  }

  /** Adds hosts to a plain network, which is a fabric without a {@link #group}. */
  public FabricBuilder hosts(String on, String... names) {
    return addHosts("hosts", on, names);
  }

  /** Adds a host with its own settings to a plain network. */
  public FabricBuilder host(String on, String name, Consumer<HostBuilder> more) {
    return host(new HostBuilder(on, "host", name), more);
  }

  private FabricBuilder host(HostBuilder host, Consumer<HostBuilder> more) {
    more.accept(host);
    hosts.add(host.table());
    return this;
  }

  private FabricBuilder addHosts(String key, String on, String... names) {
    SequencedMap<String, Entry> fields = new LinkedHashMap<>();
    fields.put(key, texts(List.of(names)));
    fields.put("on", here().text(on));
    hosts.add(here().table(fields));
    return this;
  }

  /** Adds a link between two switches; a host has its own. */
  public FabricBuilder link(String a, String b) {
    return link(a, b, _ -> {});
  }

  /** Adds a link with its own settings; it may be a host's link. */
  public FabricBuilder link(String a, String b, Consumer<LinkBuilder> more) {
    LinkBuilder link = new LinkBuilder(a, b);
    more.accept(link);
    links.add(link.table());
    return this;
  }

  /** Adds a Paxos group with default settings. */
  public FabricBuilder group(String... members) {
    return group(group -> group.members(members));
  }

  /** Adds a Paxos group and its service. */
  public FabricBuilder group(Consumer<PaxosGroupBuilder> more) {
    PaxosGroupBuilder group = new PaxosGroupBuilder();
    more.accept(group);
    groups.add(group);
    return this;
  }

  /** Adds a flow entry, in {@code ovs-ofctl} syntax, to the generated ones. */
  public FabricBuilder flow(String entry) {
    flows.add(here().text(entry));
    return this;
  }

  /**
   * The apps of the switches' tables. The default is the Paxos tables or, in a plain network, a
   * learning switch.
   */
  public FabricBuilder pipeline(PipelineSource source) {
    pipeline = source;
    return this;
  }

  /** Adds a rule about which hosts of a plain network reach which. */
  public FabricBuilder expect(Consumer<ExpectationBuilder> rule) {
    ExpectationBuilder builder = new ExpectationBuilder();
    rule.accept(builder);
    expect.add(builder.table());
    return this;
  }

  /** Which flows the switches sample: the YAML under a file's {@code sampling} key. */
  public FabricBuilder sampling(String yaml) {
    try {
      put("sampling", YamlFile.parse(new TextFile("sampling", yaml)));
    } catch (BadFile e) {
      throw new IllegalArgumentException(e.getMessage());
    }
    return this;
  }

  /** One-way delay between a switch and the controller, in the simulator. */
  public FabricBuilder controllerLatency(Duration delay) {
    ProgramLine here = here();
    put(
        "controller",
        here.table(List.of(new Entry.Keyed(here.text("latency"), here.text(text(delay))))));
    return this;
  }

  /**
   * The simulated time that a member, and the server on a service host, take for each message.
   *
   * @see Costs
   */
  public FabricBuilder cost(Duration member, Duration host) {
    ProgramLine here = here();
    put(
        Costs.KEY,
        here.table(
            List.of(
                new Entry.Keyed(here.text("member"), here.text(text(member))),
                new Entry.Keyed(here.text("host"), here.text(text(host))))));
    return this;
  }

  /**
   * The fabric.
   *
   * @throws IllegalArgumentException if anything is wrong: one line with the location of the
   *     builder call, {@code MyTest.java:17: what is wrong; how to fix it}
   */
  public Fabric build() {
    SequencedMap<String, Entry> lists = new LinkedHashMap<>();
    ProgramLine here = here();
    addUnlessEmpty(lists, "switches", here, switches);
    addUnlessEmpty(lists, "hosts", here, hosts);
    addUnlessEmpty(lists, "links", here, links);
    addUnlessEmpty(lists, "flows", here, flows);
    addUnlessEmpty(lists, "expect", here, expect);
    if (groups.size() == 1) {
      lists.put("service", groups.getFirst().service());
      lists.put("paxos", groups.getFirst().table());
    } else {
      List<Entry> services = groups.stream().map(PaxosGroupBuilder::withService).toList();
      addUnlessEmpty(lists, "paxos", here, services);
    }
    try {
      Fabric fabric = FabricReader.read(table(lists));
      return pipeline == null ? fabric : fabric.with(pipeline.design());
    } catch (BadFile e) {
      throw new IllegalArgumentException(e.getMessage());
    }
  }

  private static void addUnlessEmpty(
      SequencedMap<String, Entry> lists, String key, ProgramLine here, List<Entry> entries) {
    if (!entries.isEmpty()) {
      lists.put(key, here.list(entries));
    }
  }
}
