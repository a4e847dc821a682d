package io.quorate.ovs.link;

import java.util.List;

/**
 * A request on the control socket of the link process.
 *
 * <p>The link process takes one line of JSON per request on {@code links.sock}; {@code
 * io.quorate.ovs.link.LinkControl} is the client. It accepts the link faults of fault files, which
 * compose and end independently. A link that is down loses its carrier at both ends. {@code
 * figures} counts the frames of each direction: received, forwarded, and lost to a fault, the
 * link's own loss, a full queue or a full kernel buffer. {@code detach} and {@code attach} are for
 * {@code live reload}, which removes and adds links.
 */
sealed interface LinkRequest {

  /** Begins the one fault in the text of a fault file. */
  record Begin(String fault) implements LinkRequest {
    record Answer(long number) {}
  }

  record End(long number) implements LinkRequest {}

  /** Asks whether an active fault names particular frames, none of which has come. */
  record Missed(long number) implements LinkRequest {
    record Answer(boolean missed) {}
  }

  /** Ends all faults. */
  record Heal() implements LinkRequest {}

  /** Lists the faults that have begun and not ended. */
  record Active() implements LinkRequest {
    record Answer(List<Numbered> faults) {}

    record Numbered(long number, String what) {}
  }

  /** Closes the links that the description has lost; the answer numbers the ends of new ones. */
  record Detach() implements LinkRequest {
    record Answer(int firstNumber) {}
  }

  /** Opens the links that the description has gained. */
  record Attach() implements LinkRequest {}

  record Figures() implements LinkRequest {
    record Answer(List<LaneFigures> lanes) {}
  }
}
