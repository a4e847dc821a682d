package io.quorate.fabric.fastpath;

/**
 * What the program of a switch has done.
 *
 * @param requests those that the member has delivered as the leader
 * @param ordered those that the program has proposed
 * @param answered the replies that the program has chosen, and passed to clients
 * @param fed the requests that the program has given to hosts, once for each host
 * @param forHosts the requests that its switch's hosts were to get, once for each host
 * @param frames those that have gone into the journal
 * @param lost the frames for which the journal had no room
 */
public record FastPathCounts(
    long requests, long ordered, long answered, long fed, long forHosts, long frames, long lost) {

  public static final FastPathCounts NONE = new FastPathCounts(0, 0, 0, 0, 0, 0, 0);

  public FastPathCounts plus(FastPathCounts other) {
    return new FastPathCounts(
        requests + other.requests,
        ordered + other.ordered,
        answered + other.answered,
        fed + other.fed,
        forHosts + other.forHosts,
        frames + other.frames,
        lost + other.lost);
  }
}
