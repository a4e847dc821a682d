package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.EXIT;
import static io.quorate.control.apps.Bits.FLAGS;
import static io.quorate.control.apps.Bits.NETWORK;
import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.control.apps.Bits.STALE;
import static io.quorate.control.apps.Matches.IP;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.is;
import static io.quorate.control.apps.Writes.onCopy;
import static io.quorate.control.apps.Writes.write;
import static io.quorate.fabric.flow.Field.ETH_DST;
import static io.quorate.fabric.flow.Field.ETH_SRC;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;

/** Moves a routed packet into the network of its next hop, where it is switched like any frame. */
final class NextHopStage extends LogicalStage {

  private static final Mac UNKNOWN = new Mac(0);

  @Override
  void fill(TypedTable own, SwitchView now) {
    Actions send = Actions.all(Pass.FIRST.set(), own.lookUp(LogicalPipeline.SWITCHING));
    own.add(300, all(Pass.DECIDED.is(), is(ETH_DST, UNKNOWN)), Pass.RESOLVE.ask(own));
    own.add(200, all(Pass.DECIDED.is(), STALE.is(1)), onCopy(send), Pass.REFRESH.ask(own));
    own.add(100, Pass.DECIDED.is(), send);
    Needs.forEachRouter(
        own,
        now,
        router -> {
          for (LogicalRouter.Leg leg : router.legs()) {
            int exit = leg.network().number();
            own.add(
                100,
                all(Pass.FIRST.is(), router.is(), EXIT.is(exit), IP),
                Actions.of(new Action.DecTtl()),
                write(ETH_SRC, router.legsIn(exit).getFirst().mac()),
                write(ETH_DST, UNKNOWN),
                NETWORK.set(exit),
                FLAGS.set(0),
                ROUTED.set(1),
                own.call(LogicalPipeline.NEIGHBOURS),
                Pass.DECIDED.in(own));
          }
        });
  }
}
