package io.quorate.fabric.traffic;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request and its reply; the reply is null if there was none, or none that is certainly its own.
 */
record Exchange(Datagram request, @Nullable Datagram reply) {

  /** The requests of one channel since all its earlier ones were answered. */
  private static final class Channel {
    private int outstanding;
    private boolean ambiguous;
    private int latest;
  }

  /**
   * Pairs the datagrams of a protocol that executes every request and answers it at most once. A
   * reply is attributed only if its request is the only unanswered one that its channel has had
   * since it was last idle.
   *
   * @param channelOf what a request shares with its reply
   * @param unattributed gets a reply that may belong to several requests
   * @param surplus gets an answered exchange and a further, different reply to it
   */
  static List<Exchange> pair(
      List<Datagram> datagrams,
      Function<Datagram, String> channelOf,
      Consumer<Datagram> unattributed,
      BiConsumer<Exchange, Datagram> surplus) {
    List<Exchange> exchanges = new ArrayList<>();
    Map<String, Channel> channels = new LinkedHashMap<>();
    for (Datagram each : datagrams) {
      Channel channel = channels.get(channelOf.apply(each));
      if (each.request()) {
        channel = channels.computeIfAbsent(channelOf.apply(each), _ -> new Channel());
        channel.ambiguous = channel.outstanding++ > 0;
        channel.latest = exchanges.size();
        exchanges.add(new Exchange(each, null));
      } else if (channel != null) {
        Exchange latest = exchanges.get(channel.latest);
        if (channel.outstanding == 1 && !channel.ambiguous) {
          exchanges.set(channel.latest, new Exchange(latest.request, each));
        } else if (channel.ambiguous) {
          unattributed.accept(each);
        } else if (latest.reply != null && !latest.reply.payload().equals(each.payload())) {
          surplus.accept(latest, each);
        }
        channel.outstanding = Math.max(0, channel.outstanding - 1);
      }
    }
    return exchanges;
  }
}
