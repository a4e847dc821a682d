package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.json.JsonText;
import io.quorate.control.ControlModule;
import io.quorate.control.Stage;
import io.quorate.control.core.AppBench;
import io.quorate.control.trace.LogicalPath;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogicalPathTest {

  /** A user's stage, which keeps port 25 from leaving one network. */
  private static final class NoMail implements SwitchApp<SwitchApp.NoConfig>, ControlModule {
    @Override
    public List<Stage> stages() {
      return List.of(Stage.of("NoMail", this).before(LogicalPipeline.ARP));
    }

    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      LogicalPipeline.matchNetwork(now, "blue")
          .ifPresent(it -> own.add(100, it + ",tcp,tp_dst=25", "drop"));
    }
  }

  private final Cloud cloud = new Cloud(List.of(new NoMail()), "s1", "s2");

  LogicalPathTest() {
    cloud.network("blue", "vxlan", "10.0.0.0/24");
    cloud.network("red", "vxlan", "10.0.1.0/24");
    cloud.network("public", "flat", "203.0.113.0/24");
    cloud.router("r", "blue", "red");
    cloud.store("gateways/r", new GatewayChoice("s2", null));
    cloud.gateway("r", "public", 10);
    cloud.group("g");
    cloud.rule("tcp", "g", "ingress", "protocol", "tcp");
    cloud.vm("a", "blue", 2, "s1", "g");
    cloud.vm("b", "red", 2, "s2", "g");
  }

  private LogicalPath follow(String packet) {
    AppBench controller = cloud.controller;
    return LogicalPath.follow(
        controller.records(), controller::desired, controller.stages(), "a", packet);
  }

  @Test
  void aPathShowsEachSwitchAndHowThePacketEnds() {
    LogicalPath path = follow("tcp,nw_dst=10.0.1.2,tp_dst=22");
    assertThat(path.summary()).isEqualTo("delivered to port b on s2");
    assertThat(path.hops())
        .extracting(LogicalPath.Visit::interfaceName)
        .containsExactly("tap-a", "vx");
    assertThat(path.hops().getFirst().steps())
        .extracting(LogicalPath.Search::stage)
        .containsSubsequence("Ingress", "NoMail", "Routing", "Uplink");
    assertThat(JsonText.write(path)).contains("\"switch\"");
    assertThat(follow("tcp,nw_dst=10.0.1.2,tp_dst=25").summary())
        .isEqualTo("dropped by NoMail on s1");
    assertThat(follow("icmp,nw_dst=10.0.1.2").summary())
        .isEqualTo("dropped by IngressFirewall on s2");
    assertThat(follow("icmp,nw_dst=10.0.1.2,nw_src=10.0.0.9").summary())
        .isEqualTo("dropped by PortSecurity on s1");
    assertThat(follow("icmp,nw_dst=8.8.8.8").summary())
        .isEqualTo(
            "sent to the controller by s2, because the router asks for next hop 203.0.113.1 by ARP");
    assertThat(follow("icmp,nw_dst=10.0.0.77").summary()).startsWith("no switch knows 10.0.0.77");
  }

  @Test
  void whatCannotBeFollowedIsRefusedInOneLine() {
    for (String text :
        List.of("", "tcp,nw_dst=10.0.1.2", "ipv6", "nonsense", "icmp,nw_dst=10.0.0.0/8")) {
      assertThatThrownBy(() -> follow(text))
          .as(text)
          .isInstanceOf(IllegalArgumentException.class)
          .message()
          .hasLineCount(1);
    }
    cloud.remove("interfaces/s1/tap-a");
    assertThatThrownBy(() -> follow("icmp,nw_dst=10.0.1.2"))
        .hasMessageContaining("is on no switch");
  }
}
