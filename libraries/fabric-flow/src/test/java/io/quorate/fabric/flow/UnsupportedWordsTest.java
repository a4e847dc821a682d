package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What ovs-actions(7), ovs-fields(7) and ovs-ofctl(8) have and our switches do not is refused by
 * its own name, with the reason; and what says nothing that matters here is read.
 */
final class UnsupportedWordsTest {

  /** Messages for words that nobody has ever heard of. */
  private static final List<String> GENERAL =
      List.of("unknown action", "is not a match field", "is not a known field", "names neither");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "enqueue(1,2)",
        "enqueue:1:2",
        "set_queue:1",
        "pop_queue",
        "bundle(eth_src,0,hrw,ofport,members:4,8)",
        "bundle_load(eth_src,0,hrw,ofport,reg0[],members:4,8)",
        "push_mpls:0x8847",
        "pop_mpls:0x0800",
        "set_mpls_label:1",
        "set_mpls_tc:1",
        "set_mpls_ttl:1",
        "dec_mpls_ttl",
        "encap(nsh(md_type=1))",
        "encap(ethernet)",
        "decap()",
        "decap(packet_type(ns=0,type=0))",
        "dec_nsh_ttl",
        "delete_field:tun_metadata0",
        "resubmit(1,2,ct)",
        "resubmit(,2,ct)",
        "learn(delete_learned)",
        "learn(limit=3,result_dst=reg0[0])",
        "controller(pause)",
        "controller(userdata=01.02)",
        "controller(meter_id=1)",
        "ct(commit,alg=ftp)",
        "TABLE",
        "unroll_xlate(table=1,cookie=2)",
        "debug_recirc",
        "debug_slow",
        "set_field:::1->tun_ipv6_dst",
        "load:1->NXM_NX_TUN_FLAGS[]",
        "move:skb_priority[]->reg0[]",
      })
  void actionsThatAreNotBuiltAreRefusedByName(String action) {
    refused("tcp,actions=" + action);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dp_hash=1",
        "recirc_id=1",
        "packet_type=(1,0x800)",
        "tun_ipv6_src=::1",
        "tun_ipv6_dst=::1",
        "tun_flags=+oam",
        "tun_gbp_id=1",
        "tun_gbp_flags=1",
        "tun_erspan_idx=1",
        "tun_erspan_ver=1",
        "tun_erspan_dir=1",
        "tun_erspan_hwid=1",
        "tun_metadata63=1",
        "gtpu_flags=1",
        "gtpu_msgtype=1",
        "actset_output=1",
        "mpls",
        "mplsm",
        "mpls_label=1",
        "mpls_tc=1",
        "mpls_bos=1",
        "mpls_ttl=1",
        "nd_reserved=1",
        "nd_options_type=1",
        "nsh_flags=1",
        "nsh_ttl=1",
        "nsh_mdtype=1",
        "nsh_np=1",
        "nsh_spi=1",
        "nsp=1",
        "nsh_si=1",
        "nsi=1",
        "nsh_c1=1",
        "nshc1=1",
        "out_port=1",
      })
  void fieldsThatFramesDoNotHaveAreRefusedByName(String condition) {
    refused(condition + " actions=drop");
  }

  private static void refused(String flow) {
    assertThatExceptionOfType(FlowSyntaxException.class)
        .isThrownBy(() -> FlowSyntax.flow(flow, Names.NONE))
        .satisfies(e -> {
          String told = String.valueOf(e.getMessage());
          assertThat(told).startsWith("'").doesNotContain("\n");
          assertThat(GENERAL).noneMatch(told::contains);
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "eth",
        "packet_type=(0,0)",
        "packet_type=(0, 0x0)",
        "allow_hidden_fields",
        "importance=7",
        "send_flow_rem",
      })
  void whatChangesNothingHereIsRead(String condition) {
    assertThat(FlowSyntax.flow(condition + " actions=drop", Names.NONE))
        .isEqualTo(FlowSyntax.flow("actions=drop", Names.NONE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"selection_method=dp_hash", "selection_method=dp_hash,selection_method_param=5"})
  void aGroupMaySayThatItChoosesAsUsual(String method) {
    String rest = ",bucket=weight:1,actions=output:1";
    assertThat(FlowSyntax.group("group_id=1,type=select," + method + rest, Names.NONE))
        .isEqualTo(FlowSyntax.group("group_id=1,type=select" + rest, Names.NONE));
  }
}
