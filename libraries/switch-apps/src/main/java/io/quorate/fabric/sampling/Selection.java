package io.quorate.fabric.sampling;

import io.quorate.fabric.Sampling;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import org.jspecify.annotations.Nullable;

/**
 * A sampling rule, with its match parsed for one switch.
 *
 * @param id the rule's position in the fabric file, from 1
 */
public record Selection(int id, Sampling.Rule rule, Match match) {

  /**
   * True if Open vSwitch copies every frame to our agent, which draws. That is the default for
   * non-IP frames, of which an IPFIX record has only the Ethernet header.
   */
  public boolean isCopied() {
    Boolean chosen = rule.copy();
    if (chosen != null) {
      return chosen;
    }
    long type = match.value(Field.ETH_TYPE);
    return match.has(Field.ETH_TYPE) && type != Ethernet.TYPE_IPV4 && type != Ethernet.TYPE_IPV6;
  }

  boolean coversTable(int table) {
    return rule.table() == null || rule.table() == table;
  }

  /** True if frames that hit this entry, or null for a miss, are tested against the match. */
  boolean coversLookup(int table, @Nullable Flow entry) {
    return !rule.selectsDrops()
        && coversTable(table)
        && (rule.cookie() == null || (entry != null && rule.cookie() == entry.cookie()));
  }
}
