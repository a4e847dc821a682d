package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.EXIT;
import static io.quorate.control.apps.Bits.FLAGS;
import static io.quorate.control.apps.Bits.NETWORK;
import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.control.apps.Bits.STALE;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/** Moves a routed packet into the network of its next hop, where it is switched like any frame. */
final class NextHopStage extends LogicalStage {

  private static final Mac UNKNOWN = new Mac(0);

  @Override
  void fill(Table own, SwitchView now) {
    String send = join(Pass.FIRST.set(), own.lookUp(LogicalPipeline.SWITCHING));
    own.add(300, join(Pass.DECIDED.is(), "dl_dst=" + UNKNOWN), Pass.RESOLVE.ask(own));
    own.add(
        200, join(Pass.DECIDED.is(), STALE.is(1)), "clone(" + send + ")", Pass.REFRESH.ask(own));
    own.add(100, Pass.DECIDED.is(), send);
    Needs.forEachRouter(
        own,
        now,
        router -> {
          for (LogicalRouter.Leg leg : router.legs()) {
            int exit = leg.network().number();
            own.add(
                100,
                join(Pass.FIRST.is(), router.is(), EXIT.is(exit), "ip"),
                "dec_ttl",
                write(router.legsIn(exit).getFirst().mac(), "eth_src"),
                write(UNKNOWN, "eth_dst"),
                NETWORK.set(exit),
                FLAGS.set(0),
                ROUTED.set(1),
                own.call(LogicalPipeline.NEIGHBOURS),
                Pass.DECIDED.in(own));
          }
        });
  }
}
