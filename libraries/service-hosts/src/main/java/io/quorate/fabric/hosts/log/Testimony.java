package io.quorate.fabric.hosts.log;

import java.nio.ByteBuffer;

/**
 * What a member knows of the replies to one request, and which hosts have given them.
 *
 * <p>If hosts differ, the client's switch tells the members which reply the client got. That
 * message may be lost, so each member also counts the hosts that gave each reply.
 *
 * @param leading the reply that the client's switch has reported, or else the most common reply
 * @param rival the most common reply that contradicts the leading one, if the client's switch has
 *     reported nothing
 * @param isVaried true if hosts have given at least three different sure replies
 */
public record Testimony(Claim leading, Claim rival, boolean isVaried) {
  public static final int BYTES = 2 * (ReplyDigest.BYTES + Short.BYTES);
  public static final Testimony NONE = of(ReplyDigest.NONE);

  /**
   * The width of the bit mask of the hosts that gave a reply. A host's bit is its index modulo this
   * width, and hosts that share a bit count as one.
   */
  private static final int HOST_BITS = 15;

  private static final int VARIED = 1 << HOST_BITS;

  /** A reply, and a bit for each host that is known to have given the reply. */
  public record Claim(ReplyDigest digest, int hosts) {
    private static final Claim NONE = new Claim(ReplyDigest.NONE, 0);

    private int weight() {
      return digest.hasReply() ? Math.max(1, Integer.bitCount(hosts)) : 0;
    }

    /** A claim ranks higher if more hosts back it, and then if its hosts were sure. */
    private boolean isBelow(Claim other) {
      return weight() == other.weight()
          ? other.digest.isBinding() && !digest.isBinding()
          : weight() < other.weight();
    }

    private Claim merged(Claim other) {
      ReplyDigest both = digest.merged(other.digest);
      return new Claim(both, hostsBehind(both) | other.hostsBehind(both));
    }

    private int hostsBehind(ReplyDigest reply) {
      return digest.sum() == reply.sum() ? hosts : 0;
    }
  }

  /** Wraps a reply's digest, without saying which hosts have given the reply. */
  public static Testimony of(ReplyDigest digest) {
    return new Testimony(new Claim(digest, 0), Claim.NONE, false);
  }

  /** Creates the record that the host with this index has given the reply with this digest. */
  public static Testimony of(ReplyDigest digest, int host) {
    return new Testimony(new Claim(digest, bitOf(host)), Claim.NONE, false);
  }

  /**
   * Combines two records of the replies to the same request.
   *
   * @param isDeterministic true in deterministic mode, where a sure digest covers a whole reply
   */
  public Testimony merged(Testimony other, boolean isDeterministic) {
    Testimony both = with(other.leading, isDeterministic);
    if (!other.isDisputed()) {
      return both;
    }
    both = both.with(other.rival, isDeterministic);
    return ranked(both.leading, both.rival, both.isVaried || other.isVaried);
  }

  private Testimony with(Claim claim, boolean isDeterministic) {
    if (claim.digest.overrulesHosts() && isUnsureDispute()) {
      return ranked(leading.merged(rival).merged(claim), Claim.NONE, false);
    }
    boolean backsRival =
        isDisputed() && claim.digest.sum() == rival.digest.sum() && !claim.digest.overrulesHosts();
    if (!backsRival && !leading.digest.contradicts(claim.digest, isDeterministic)) {
      return ranked(leading.merged(claim), rival, isVaried);
    }
    if (!rival.digest.contradicts(claim.digest, isDeterministic)) {
      return ranked(leading, rival.merged(claim), isVaried);
    }
    boolean areAllSure = claim.digest.isBinding() && !isUnsureDispute();
    return ranked(leading, claim.isBelow(rival) ? rival : claim, isVaried || areAllSure);
  }

  private static Testimony ranked(Claim one, Claim other, boolean isVaried) {
    if (one.digest.overrulesHosts()) {
      return new Testimony(one, Claim.NONE, false);
    }
    return one.isBelow(other)
        ? new Testimony(other, one, isVaried)
        : new Testimony(one, other, isVaried);
  }

  public boolean hasReplyOf(int host) {
    return (leading.hosts & bitOf(host)) != 0;
  }

  private static int bitOf(int host) {
    return 1 << (host % HOST_BITS);
  }

  private boolean isDisputed() {
    return rival.digest.hasReply();
  }

  /** True if hosts have given two different replies, and at least one of the records is unsure. */
  private boolean isUnsureDispute() {
    return isDisputed() && !(leading.digest.isBinding() && rival.digest.isBinding());
  }

  private boolean hasMajority(int allHosts) {
    return 2 * leading.weight() > Math.min(allHosts, HOST_BITS);
  }

  /**
   * The reply that a replay must give. If hosts have given three different sure replies and none
   * has a majority, any reply is accepted. Such a reply varies by its nature, as statistics do.
   */
  public ReplyDigest agreed(int allHosts) {
    if (!isDisputed()) {
      return leading.digest;
    }
    if (isUnsureDispute()) {
      ReplyDigest both = leading.digest.merged(rival.digest);
      return leading.weight() > rival.weight() ? leading.digest.timedAs(both) : both;
    }
    return leading.digest.disputed(
        isVaried && !hasMajority(allHosts)
            ? ReplyDigest.Source.SEVERAL_HOSTS
            : ReplyDigest.Source.HOST);
  }

  /**
   * If two different sure replies to a request were given by equally many hosts, returns the hash
   * of the second reply, which a replay may also give. Returns {@link ReplyDigest#NONE} without a
   * tie.
   */
  public ReplyDigest tied() {
    return rival.weight() == leading.weight() && !isUnsureDispute()
        ? rival.digest
        : ReplyDigest.NONE;
  }

  /** How many hosts have given the second most common reply; 0 once one reply has a majority. */
  public int dissenters(int allHosts) {
    return hasMajority(allHosts) ? 0 : Math.min(rival.weight(), allHosts / 2);
  }

  public ByteBuffer put(ByteBuffer out) {
    leading.digest.put(out).putChar((char) leading.hosts);
    return rival.digest.put(out).putChar((char) (rival.hosts | (isVaried ? VARIED : 0)));
  }

  public static Testimony get(ByteBuffer in) {
    Claim leading = new Claim(ReplyDigest.get(in), in.getChar() & ~VARIED);
    ReplyDigest rival = ReplyDigest.get(in);
    int hosts = in.getChar();
    return new Testimony(leading, new Claim(rival, hosts & ~VARIED), hosts >= VARIED);
  }
}
